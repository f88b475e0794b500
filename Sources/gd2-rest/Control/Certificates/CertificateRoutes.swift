import FoundationEssentials
import GD2Error
import Networks
import RESTAPI

/// Certificates for GlusterFS clients.
struct CertificateRoutes: Sendable {
    let changes: CertificateChanges

    var listed: [RouteHandler] { [list, create, revoke, rotate] }

    private var list: RouteHandler {
        .read(API.certificateList) { _ in
            let registry = try await changes.registry()
            return registry.clients.sorted { $0.key < $1.key }.map { name, certificates in
                let end = Date(timeIntervalSince1970: Double(certificates.last?.endSeconds ?? 0))
                return CertifiedClient(
                    name: name, expires: end.formatted(.iso8601),
                    outdated: registry.isOutdated(name))
            }
        }
    }

    private var create: RouteHandler {
        .change(API.certificateCreate, .inItsTxn) { body, _ in
            let name = try Self.name(body)
            try await changes.registry(of: name).checkLimit(for: name)
            let text = "a certificate would be issued to client \(name)"
            return DryRunInfo(changes: [PendingChange(.create, "certificate/\(name)", text)])
        } answer: { body, _ in
            try await changes.issue(to: Self.name(body))
        }
    }

    private var revoke: RouteHandler {
        .change(API.certificateRevoke, .around) { body, _ in
            let name = try Self.name(body)
            var registry = try await changes.registry(of: name)
            try registry.revoke(name)
            let text = "the certificates of client \(name) would be revoked"
            return DryRunInfo(changes: [PendingChange(.delete, "certificate/\(name)", text)])
        } answer: { body, _ in
            try await changes.revoke(Self.name(body))
        }
    }

    private var rotate: RouteHandler {
        .change(API.certificateRotateCA, .around) { body, _ in
            var registry = try await changes.registry()
            try registry.rotate(body)
            let text =
                registry.state.isRotating
                ? "a new CA for clients would be added, and the old CA would remain trusted"
                : "the old CA for clients would be retired"
            return DryRunInfo(changes: [PendingChange(.set, "cluster", text)])
        } answer: { body, _ in
            try await changes.rotate(body)
        }
    }

    /// In `auth.ssl-allow`, commas and spaces separate names, and `*?[` are wildcards.
    static func name(_ request: CertificateReq) throws(GD2Error) -> String {
        let fields = request.name.split(whereSeparator: \.isWhitespace)
        let name = String(fields.first ?? "")
        let isGood = name.allSatisfy { letter in
            letter.isASCII && (letter.isLetter || letter.isNumber) || "._-@".contains(letter)
        }
        guard isGood, fields.count == 1, (1...64).contains(name.utf8.count) else {
            throw GD2Error(
                .invalid,
                "invalid name \"\(request.name)\": use 1 to 64 letters, digits, dots, hyphens, "
                    + "underscores or @ signs (for example, the client's host name)")
        }
        return name
    }
}
