import FoundationEssentials
import GlusterModel
import HTTPTypes
import RESTAPI
import StoreAPI
import StoreTesting
import Testing

@testable import RESTControl

@Suite struct DependentPlanTests {
    private static let rename = #"{"name":"new"}"#

    private static func effects(_ answer: RESTFixture.Answer) throws -> [String] {
        try answer.value(DryRunInfo.self).changes.compactMap { change in
            change.effect.map { "\(change.object) \($0)" }
        }
    }

    private static func lostKinds(_ rest: RESTFixture) async throws -> [String] {
        let values = try await rest.store.list(prefix: rest.store.identity().keys.events).values
        let events: [StoredEvent] = try values.flatMap {
            try RecordCoding.decode(StoredEvents.self, from: $0.value).events
        }
        return events.filter { $0.name == "dependent.lost" }
            .compactMap { $0.data["dependent.kind"] }.sorted()
    }

    @Test func aRenamedPoolIsLostButItsCloneIsNot() async throws {
        try await RESTFixture.withFeatures { rest in
            for name in ["pool", "clone"] {
                try await rest.seedVolume(name, on: RESTFixture.usedNode) { volume in
                    volume.head.state = .stopped
                    volume.head.metadata = ["claim.pool": "old"]
                    guard name == "pool" else { return }
                    volume.head.formerNames = [try VolumeName(validating: "old")]
                }
            }
            let info = try await rest.send(.get, "/v1/volumes/pool").value(VolumeInfo.self)
            #expect(info.formerNames == ["old"])
            let clone = try await rest.send(.delete, "/v1/volumes/clone?dry-run")
            #expect(try Self.effects(clone).isEmpty)
            let pool = try await rest.send(.delete, "/v1/volumes/pool?dry-run")
            #expect(try Self.effects(pool) == ["claim-pool/pool lost"])
            #expect(try await Self.lostKinds(rest).isEmpty)
            #expect(try await rest.send(.delete, "/v1/volumes/pool").status == 204)
            #expect(try await Self.lostKinds(rest) == ["claim-pool"])
        }
    }

    @Test func aPoolStaysInsideItsProvisionersPatterns() async throws {
        try await RESTFixture.withFeatures { rest in
            try await rest.seedVolume("d-pool") { $0.head.metadata = ["claim.pool": "d-pool"] }
            try await rest.seedVolume("d-plain")
            _ = try await rest.addUser("docker", .provisioner, volumes: "d-*")
            let cases = [("d-pool", "new", 409), ("d-pool", "d-new", 200), ("d-plain", "new", 200)]
            for (old, new, status) in cases {
                let answer = try await rest.send(
                    .post, "/v1/volumes/\(old)/rename?dry-run", body: #"{"name":"\#(new)"}"#)
                #expect(answer.status == status, "\(old) to \(new)")
            }
        }
    }

    @Test(arguments: [
        ("expand", #"{"bricks":[{"peerid":"n10","path":"/bricks/new"}],"replica":4}"#),
        ("shrink", #"{"bricks":[{"peerid":"n9","path":"/bricks/gv0"}],"replica":2,"force":true}"#),
    ])
    func aNewGraphIsInThePlan(route: String, body: String) async throws {
        try await SetOfThree.with { rest in
            let mark = #"{"metadata":{"claim.pool":"gv0"}}"#
            #expect(try await rest.send(.post, "/v1/volumes/gv0/edit", body: mark).status == 200)
            let plan = try await rest.send(.post, "/v1/volumes/gv0/\(route)?dry-run", body: body)
            #expect(try Self.effects(plan) == ["claim-pool/gv0 follows"])
        }
    }

    @Test func aStopDoesWhatItsPlanShows() async throws {
        try await RESTFixture.withFeatures { rest in
            try await rest.seedEveryDependent()
            let blocked = "/v1/volumes/\(SharedStorage.volumeName)/stop"
            for path in [blocked + "?dry-run", blocked] {
                #expect(try await rest.send(.post, path).status == 409)
            }
            let plan = try await rest.send(.post, "/v1/volumes/gv0/stop?dry-run")
            #expect(try Self.effects(plan).contains("export/files pauses"))
            #expect(try plan.value(DryRunInfo.self).losses.count == 2)
            #expect(try await rest.send(.post, "/v1/volumes/gv0/stop?async").status == 202)
            #expect(try await Self.lostKinds(rest) == ["backup-job", "restore-job"])
        }
    }

    @Test func forceTurnsABlockerIntoALoss() async throws {
        try await RESTFixture.withFeatures { rest in
            try await rest.seedSnapshot(of: rest.seedVolume("gv0"))
            let requests: [(HTTPRequest.Method, String)] = [
                (.delete, "/v1/peers/n7?dry-run&"), (.get, "/v1/peers/n7/replace-plan?"),
            ]
            for (method, path) in requests {
                let refused = try await rest.send(method, path + "force=false")
                let text = String(decoding: refused.body, as: UTF8.self)
                #expect(refused.status == 409 && text.contains(#""reason":"snapshots""#))
                let forced = try await rest.send(method, path + "force=true")
                #expect(try Self.effects(forced) == ["snapshot/s1 lost"])
            }
            #expect(try await rest.send(.delete, "/v1/peers/n7?force=true").status == 204)
            #expect(try await Self.lostKinds(rest) == ["snapshot"])
        }
    }

    @Test func aDamagedRecordRefusesOnlyPermanentChanges() async throws {
        try await RESTFixture.withFeatures { rest in
            try await rest.seedVolume("gv0")
            try await rest.seedVolume("gv1") { $0.head.state = .stopped }
            try await rest.seedDamagedExport()
            await rest.cluster.set(states: [])
            let allowed: [(HTTPRequest.Method, String)] = [
                (.post, "volumes/gv0/stop?"), (.post, "peers/n7/maintenance/enter?"),
                (.delete, "peers/n7?force=true&"),
            ]
            for (method, path) in allowed {
                let answer = try await rest.send(method, "/v1/\(path)dry-run")
                #expect(try answer.value(DryRunInfo.self).notes.count == 1, "\(path)")
            }
            for path in ["/v1/volumes/gv1", "/v1/peers/n7"] {
                #expect(try await rest.send(.delete, path).status == 500)
            }
            let renamed = try await rest.send(.post, "/v1/volumes/gv0/rename", body: Self.rename)
            #expect(renamed.status == 500)
        }
    }

    @Test func aFeatureIsNotReadWhileItsGateIsClosed() async throws {
        try await RESTFixture.withFeatures { rest in
            try await rest.write(schema: 2)
            try await rest.seedVolume("gv0") { $0.head.state = .stopped }
            try await rest.seedSetting("backups/plan", "a", ["damaged"])
            #expect(try await rest.send(.delete, "/v1/volumes/gv0?dry-run").status == 200)
        }
    }

    @Test func aLimitedRoleSeesOnlyItsVolumes() async throws {
        try await RESTFixture.withFeatures { rest in
            for name in ["web", "db"] { try await rest.seedVolume(name) }
            let ann = try await rest.addUser("ann", .admin, volumes: "web")
            let own = "/v1/volumes/web/dependents"
            #expect(try await rest.send(as: ann, .get, own).status == 200)
            for path in ["volumes/db/dependents", "peers/n7/dependents", "peers/n7/replace-plan"] {
                #expect(try await rest.send(as: ann, .get, "/v1/\(path)").status == 403)
            }
            try await rest.seedDamagedExport()
            let message = try await rest.send(as: ann, .get, own).error().errors[0].message
            #expect(!message.contains("secret"))
        }
    }

    @Test func aPlanCountsMostOfManySnapshots() async throws {
        try await RESTFixture.withFeatures { rest in
            let volume = try await rest.seedVolume("gv0")
            for number in 1...256 { try await rest.seedName("snapshots", "s\(number)", of: volume) }
            let path = "/v1/volumes/gv0/rename?dry-run"
            let effects = try Self.effects(await rest.send(.post, path, body: Self.rename))
            #expect(effects.count == 11 && effects.last == "snapshot/* follows")
        }
    }
}
