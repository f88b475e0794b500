import Feature
import FeatureControl
import FoundationEssentials
import GD2Error
import GlusterModel
import HTTPTypes
import Logging
import RESTAPI
import StoreAPI
import StoreMirror
import StoreTesting
import TemporaryFolder
import Testing

@testable import RESTControl

@Suite struct CredentialTests {
    private static let keys = StoreKeys(cluster: ClusterID(high: 1, low: 1))
    private static let day: Int64 = 86_400
    private static let secretBody = #"{"name": "rest-secret"}"#

    private static func withSecret(_ body: (RESTFixture) async throws -> Void) async throws {
        try await RESTFixture.with { rest in
            try await rest.put([.put(key: keys.restTokenSecret, value: RESTFixture.secret)])
            await rest.cluster.set(members: StoreMembers(members: [], plan: "", votersWanted: 1))
            await trust("old", rest)
            try await body(rest)
        }
    }

    private static func trust(_ fingerprint: String, _ rest: RESTFixture) async {
        let authority = StoreAuthorities.Authority(
            use: .nodes, fingerprint: fingerprint, expires: .max, signs: true)
        await rest.cluster.set(
            authorities: StoreAuthorities(authorities: [authority], exchange: nil))
    }

    private static func post(_ verb: String, _ body: String, _ rest: RESTFixture) async throws
        -> Int
    {
        try await rest.send(.post, "/v1/credentials/\(verb)", body: body).status
    }

    private static func findings(_ rest: RESTFixture) async -> [String] {
        await CredentialHealth(inventory: rest.credentials).examine().findings.map { $0.id }
    }

    private static func sample(_ version: String) -> Credential {
        Credential(kind: "demo", grants: "", versions: [version], replacement: .builtIn)
    }

    @Test func theSecurityPageHasARowForEveryKind() async throws {
        let root = #filePath.split(separator: "/").dropLast(5).joined(separator: "/")
        let page = try String(contentsOfFile: "/\(root)/docs/security.md", encoding: .utf8)
        try await RESTFixture.with(features: ControlPart.features) { rest in
            for kind in rest.credentials.all.flatMap({ $0.kinds }) {
                #expect(page.contains("\n| `\(kind)` |"), "\(kind)")
            }
        }
    }

    @Test func theSecretCanBeRevokedAndReplacedButNotRead() async throws {
        try await Self.withSecret { rest in
            let ledger = rest.credentials.ledger
            let list = try await rest.send(.get, "/v1/credentials")
            let text = String(decoding: list.body, as: UTF8.self)
            #expect(text.contains("rest-secret") && !text.contains("0123456789abcdef"))
            #expect(try await Self.post("revoke?dry-run=true", Self.secretBody, rest) == 200)
            #expect(try await Self.post("replace", "{}", rest) == 400)
            #expect(try ledger.restSecret() == RESTFixture.secret)
            #expect(try await Self.post("revoke", Self.secretBody, rest) == 200)
            #expect(throws: GD2Error.self) { try ledger.restSecret() }
            #expect(try await Self.post("replace", Self.secretBody, rest) == 200)
            #expect(try ledger.restSecret()?.count == 64)
        }
    }

    @Test(arguments: [true, false])
    func nothingIsReplacedUntilTheStolenKeysAreLockedOut(isRemoved: Bool) async throws {
        try await Self.withSecret { rest in
            let response = TheftResponse(inventory: rest.credentials)
            try await rest.addPeer("n2")
            let admin = try await rest.addUser("bob", .admin)
            #expect(try await Self.post("report-stolen", #"{"node": "n2"}"#, rest) == 200)
            #expect(try await rest.send(as: admin, .get, "/v1/users").status == 401)

            // A rotation does not count while the stolen node can take part in it.
            try await response.advance()
            await Self.trust("second", rest)
            try await response.advance()
            if isRemoved {
                try await rest.put([.delete(key: Self.keys.peer(PeerID(high: 7, low: 7)))])
            } else {
                try await rest.addPeer("n2", metadata: ["_installation": "1"])
            }
            for _ in 0..<3 { try await response.advance() }
            #expect(await Self.findings(rest) == ["STOLEN_KEYS_TRUSTED cluster"])
            #expect(try await Self.post("replace", Self.secretBody, rest) == 409)

            let planted = try await rest.addUser("eve", .admin)
            let viewer = try await rest.addUser("ann", .viewer)
            await Self.trust("third", rest)
            try await response.advance()
            #expect(try await rest.send(as: planted, .get, "/v1/users").status == 401)
            #expect(try await Self.post("replace", Self.secretBody, rest) == 200)
            let name = "user-token/ann/\(viewer.id)"
            let volumes = "CREDENTIAL_EXPOSED credential volume-secret"
            #expect(
                await Self.findings(rest) == ["CREDENTIAL_EXPOSED credential \(name)", volumes])
            #expect(try await Self.post("revoke", #"{"name": "\#(name)"}"#, rest) == 200)
            #expect(await Self.findings(rest) == [volumes])
        }
    }

    @Test func aRepeatedRevocationDoesNotGrowTheLedger() async throws {
        try await Self.withSecret { rest in
            let ledger = rest.credentials.ledger
            let secret = RESTSecret(cluster: rest.credentials.core.cluster, ledger: ledger)
            for _ in 0..<3 { try await secret.overwrite(revoking: true) }
            #expect(ledger.current.retired.count == 2)
        }
    }

    @Test func revocationsSurviveARestoreAndARestart() async throws {
        try await Self.withSecret { rest in
            let admin = try await rest.addUser("bob", .admin)
            let user = try #require(rest.mirror.view.values[Self.keys.user("bob")])
            #expect(
                try await Self.post("report-stolen", #"{"node": "x", "gone": true}"#, rest) == 200)
            #expect(!rest.credentials.ledger.isAheadOfStore)
            try await TemporaryFolder.with { directory in
                let (file, log) = (directory + "/ledger", Logger(label: "test"))
                try LedgerCopy(file: file, mirror: rest.mirror, log: log).save()
                try await rest.put([
                    .delete(key: CredentialLedger.key(Self.keys)),
                    .put(key: Self.keys.restTokenSecret, value: RESTFixture.secret),
                    .put(key: user.key, value: user.value),
                ])
                let restarted = LedgerCopy(file: file, mirror: rest.mirror, log: log)
                #expect(throws: GD2Error.self) { try restarted.restSecret() }
                #expect(restarted.isAheadOfStore)
            }
            try await TheftResponse(inventory: rest.credentials).repeatRevocations()
            #expect(try await rest.send(as: admin, .get, "/v1/users").status == 401)
            #expect(!rest.credentials.ledger.isAheadOfStore)
        }
    }

    @Test func expiryIsReportedThirtyDaysAhead() {
        func codes(days: Int64, isRenewed: Bool = false, isTemporary: Bool = false) -> [String] {
            var credential = Self.sample("a")
            credential.expires = days * Self.day
            credential.isRenewed = isRenewed
            credential.isTemporary = isTemporary
            return CredentialHealth.findings([credential], CredentialLedger(), at: 0).map {
                $0.code
            }
        }
        #expect(codes(days: 31) == [])
        #expect(codes(days: 30) == ["CREDENTIAL_EXPIRING"])
        #expect(codes(days: 0) == ["CREDENTIAL_EXPIRED"])
        #expect(codes(days: 29, isRenewed: true) == [])
        #expect(codes(days: 28, isRenewed: true) == ["CREDENTIAL_EXPIRING"])
        #expect(codes(days: 0, isTemporary: true) == [])
    }

    @Test func ledgersMergeInAnyOrder() {
        var (one, other) = (CredentialLedger(), CredentialLedger())
        one.expose([Self.sample("a")], at: 1)
        one.theft = Theft(name: "h3", reportedMs: 1, phase: .contained)
        other.retire([Self.sample("b")], at: 2)
        other.theft = Theft(name: "h3", reportedMs: 1)
        let first = one
        one.merge(other)
        other.merge(first)
        #expect(one == other)
        let states: [Credential.State] = ["a", "b", "c"].map { Self.sample($0).state(one, at: 0) }
        #expect(states == [.exposed, .restored, .valid])
    }
}
