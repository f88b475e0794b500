import Feature
import FeatureControl
import GlusterModel
import HTTPTypes
import RESTAPI
import StoreAPI
import StoreSchema
import StoreTesting
import Testing
import VolumeOptions

@testable import RESTControl

@Suite struct ProvisionerRoleTests {
    private static let sized = #""name": "k8s-b", "size": 1073741824"#
    private static let brick = #"[{"peerid": "n1", "path": "/etc"}]"#
    private static let sets = #""subvols": [{"type": "distribute", "bricks": \#(brick)}]"#

    private static func with(_ body: (RESTFixture, UserTokenInfo) async throws -> Void) async throws
    {
        try await RESTFixture.with(features: ControlPart.features) { rest in
            for name in ["k8s-a", "db"] {
                try await rest.addVolume(name, bricksOn: [PeerID(high: 2, low: 2)])
            }
            try await body(rest, rest.addUser("k8s", .provisioner, volumes: "k8s-*"))
        }
    }

    @Test func itCannotChoosePathsHostsOrDangerousOptions() async throws {
        let bodies = [
            "volumes": [
                #"{"name": "k8s-b", \#(Self.sets)}"#, "{\(Self.sized), \(Self.sets)}",
                #"{\#(Self.sized), "thin-arbiter": "h9:/etc"}"#,
                #"{\#(Self.sized), "force": true}"#,
                #"{\#(Self.sized), "options": {"replicate.thin-arbiter": "h9:/etc"}}"#,
                #"{\#(Self.sized), "metadata": {"block-hosting": "yes"}}"#,
            ],
            "volumes/k8s-a/expand": [
                #"{"bricks": \#(Self.brick)}"#, #"{"size": 1, "fence": ["n1"]}"#,
                #"{"replica": 3}"#,
            ],
            "volumes/k8s-a/options": [
                #"{"options": {"server.statedump-path": "/etc"}}"#,
                #"{"options": {"features.shard": "on", "user.xlator.x": "posix"}}"#,
            ],
            "volumes/k8s-a/edit": [#"{"metadata": {"block-hosting": "yes"}}"#],
            "snapshots/s/clone": [#"{"clonename": "k8s-c", "metadata": {"a": "b"}}"#],
        ]
        try await Self.with { rest, user in
            for (path, bodies) in bodies {
                for body in bodies {
                    for query in ["", "?dry-run=true"] {
                        let answer = try await rest.send(
                            as: user, .post, "/v1/\(path)\(query)", body: body)
                        #expect(answer.status == 403, "\(path)\(query) \(body)")
                    }
                }
            }
        }
    }

    @Test func itReachesOnlyItsOwnVolumes() async throws {
        let options = #"{"options": {"network.ping-timeout": "9"}}"#
        let cases: [(HTTPRequest.Method, String, String, Int)] = [
            (.post, "volumes/k8s-a/options", options, 200),
            (.post, "volumes/db/options", options, 403),
            (.post, "volumes/k8s-a/edit", #"{"metadata": {"claim.a": "b"}}"#, 200),
            (.get, "capacity?volume=k8s-b&bricks=3", "", 200),
            (.get, "capacity?volume=db", "", 403),
            (.get, "volumes/k8s-a/rebalance", "", 404), (.get, "volumes/db/rebalance", "", 403),
            (.get, "volumes/k8s-a/exported-paths", "", 200),
            (.get, "volumes/db/exported-paths", "", 403), (.get, "volumes?complete=true", "", 200),
            (.get, "capacity?bricks=0", "", 400), (.delete, "volumes/db", "", 403),
            (.get, "volumes/db", "", 403), (.get, "snapshots?volume=db", "", 403),
            (.post, "volumes", #"{"name": "db2", "size": 1073741824}"#, 403),
            (.post, "snapshots", #"{"volname": "db", "snapname": "k8s-s"}"#, 403),
            (.post, "quota/db/limit", #"{"path": "/", "size-usage-limit": "1"}"#, 403),
        ]
        try await Self.with { rest, user in
            for (method, path, body, status) in cases {
                let answer = try await rest.send(as: user, method, "/v1/\(path)", body: body)
                #expect(answer.status == status, "\(path)")
            }
            let info = try await rest.send(as: user, .get, "/v1/permissions")
                .value(PermissionsInfo.self)
            let denied = Set(info.actions.filter { !$0.allowed }.map(\.name))
            #expect(
                denied.isSuperset(of: [
                    "GetPeers", "ReplaceBrick", "MoveBrick", "VolumeRename", "SnapshotRestore",
                    "SnapshotActivate", "DevicesList", "UserSet", "VolumeReset", "AuditList",
                ]))
        }
    }

    @Test func itsOptionsExist() throws {
        for key in Provisioning.options { #expect(try OptionTable.standard.key(for: key) == key) }
    }

    @Test func itNeedsAPatternAndUpgradedNodes() async throws {
        try await RESTFixture.with { rest in
            let unlimited = #"{"role": "provisioner"}"#
            #expect(try await rest.send(.put, "/v1/users/k8s", body: unlimited).status == 400)
            let key = try await rest.store.identity().keys.schemaVersion
            _ = try await rest.store.txn(
                if: [], then: [.put(key: key, value: RecordCoding.encode(StoredSchemaVersion(3)))])
            let limited = #"{"role": "provisioner", "volumes": ["k8s-*"]}"#
            #expect(try await rest.send(.put, "/v1/users/k8s", body: limited).status == 409)
        }
    }
}
