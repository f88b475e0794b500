import GD2Error
import Glibc
import Testing

@testable import CLIClient
@testable import GD2Client

/// Errors and warnings about responses that are missing, stale or cannot be written.
@Suite struct FailureTextTests {
    /// Mimics the description of a NIOSSL error.
    private struct Failure: Error, CustomStringConvertible {
        var description: String
    }

    private static func boringSSL(_ reason: String) -> Failure {
        Failure(
            description: "handshakeFailed(NIOSSL.BoringSSLError.sslError([Error: 268435581 "
                + "error:1000007d:SSL routines:OPENSSL_internal:\(reason) at "
                + "/src/.build/checkouts/swift-nio-ssl/handshake.cc:320]))")
    }

    @Test func untrustedCertificateErrorNamesTheFlags() throws {
        let message = try #require(
            TLSFailure.message(Self.boringSSL("CERTIFICATE_VERIFY_FAILED"), "https://h:24007"))
        #expect(message.hasPrefix("the certificate presented by https://h:24007 is not trusted; "))
        #expect(message.contains("--cacert FILE") && message.contains("--insecure"))
    }

    @Test(arguments: ["CERTIFICATE_VERIFY_FAILED", "WRONG_VERSION_NUMBER"])
    func otherProgramsAreNotToldToUseFlags(reason: String) throws {
        let message = try #require(
            TLSFailure.message(Self.boringSSL(reason), "https://h:24007", setting: "ca-file"))
        let source = ". To get the CA certificate, run glustercli cluster https-ca on a node"
        let end = reason == "CERTIFICATE_VERIFY_FAILED" ? source : ""
        #expect(message.hasSuffix("specify the CA certificate with ca-file" + end))
        #expect(!message.contains("--"))
    }

    @Test func handshakeErrorsHideBuildPaths() throws {
        for reason in ["CERTIFICATE_VERIFY_FAILED", "WRONG_VERSION_NUMBER", "reason(1116)"] {
            let message = try #require(
                TLSFailure.message(Self.boringSSL(reason), "https://h:24007"))
            #expect(!message.contains("/src") && !message.contains("checkouts"))
            #expect(message.contains("--cacert FILE") && message.contains("--insecure"))
        }
        let other = TLSFailure.message(Self.boringSSL("WRONG_VERSION_NUMBER"), "https://h:24007")
        #expect(other?.contains("handshake with https://h:24007 failed (WRONG_VERSION") == true)
    }

    @Test func otherErrorsAreNotTLSFailures() {
        let failure = Failure(description: "Connection refused")
        #expect(TLSFailure.message(failure, "https://h:24007") == nil)
        #expect(TLSFailure.reasons(in: "") == [])
    }

    @Test func fileWithoutCACertificateIsRefused() {
        let error = #expect(throws: GD2Error.self) {
            try APIClient(
                endpoint: "https://h:24007", trust: .authority("/dev/null"),
                timeout: .seconds(1))
        }
        #expect(error == GD2Error(.invalid, "--cacert /dev/null contains no PEM certificate"))
    }

    @Test func missingSecretErrorNamesTheFlag() {
        let body = Array(
            #"{"errors":[{"code":1,"message":"send Authorization: bearer …"}]}"#.utf8)
        let without = APIClient.failure(401, body, isMissingSecret: true)
        #expect(without.code == .unauthenticated)
        #expect(
            without.message.hasPrefix(
                "send Authorization: bearer …; to authenticate, use --secret-file"),
            "\(without.message)")
        #expect(
            !APIClient.failure(401, body, isMissingSecret: false).message.contains("secret-file"))
        #expect(
            !APIClient.failure(404, body, isMissingSecret: true).message.contains("secret-file"))
    }

    @Test func unwritableOutputIsAnError() throws {
        let full = open("/dev/full", O_WRONLY)
        try #require(full >= 0)
        defer { close(full) }
        let error = #expect(throws: GD2Error.self) {
            try StandardStreams.write("gv0\n", to: full, as: "the answer")
        }
        #expect(
            error
                == GD2Error(
                    .internal, "cannot write the answer: No space left on device"))
        #expect(error.map { ExitStatus($0.code) } == .failed)
        #expect(throws: GD2Error.self) {
            try StandardStreams.write("gv0\n", to: -1, as: "the answer")
        }
    }

    @Test func longOutputIsWrittenCompletely() throws {
        var template = Array("/tmp/gd2-answer-XXXXXX".utf8CString)
        let file = mkstemp(&template)
        try #require(file >= 0)
        defer {
            close(file)
            unlink(template)
        }
        try StandardStreams.write(String(repeating: "ü", count: 1 << 19), to: file, as: "it")
        #expect(lseek(file, 0, SEEK_END) == 1 << 20)
    }

    @Test func writeErrorNamesTheJobThatContinues() {
        let error = #expect(throws: GD2Error.self) {
            try writing(orElse: "job j1 continues") { throw GD2Error(.internal, "full") }
        }
        #expect(error == GD2Error(.internal, "full; job j1 continues"))
    }

    @Test func staleResponsesHaveAWarning() {
        #expect(
            APIClient.staleness("42", laterEpoch: nil)
                == "warning: the store (etcd) has been unreachable for 42 s; "
                + "showing its last known state")
        #expect(
            APIClient.staleness("42", laterEpoch: "3").hasSuffix(
                "predates a recovery or restore of the store, "
                    + "so the output may include changes that were rolled back"
            ))
        #expect(!APIClient.staleness("unknown", laterEpoch: nil).contains("unknown"))
    }
}
