import Feature
import FeatureControl
import GlusterModel
import HTTPTypes
import RESTAPI
import Testing

@testable import RESTControl

/// Every dependent against every change. docs/operators/dependents.md has the same table.
@Suite struct DependentTableTests {
    /// By feature. The columns are stop, delete, rename, restore and new-graph for a volume; stop,
    /// replace and remove for a node; and replace and remove for a device.
    private static let table: [String: [String]] = [
        "backups": [
            "volume backup-schedule: pauses lost follows unaffected unaffected",
            "volume backup-job: lost lost follows lost follows",
            "volume restore-job: lost lost follows lost follows",
            "node backup-target: pauses lost lost",
            "device backup-target: lost lost",
        ],
        "block-volumes": ["volume block-volume: pauses blocks follows follows follows"],
        "built-in": [
            "volume claim: pauses lost follows follows follows",
            "volume claim-pool: pauses lost follows follows follows",
        ],
        "devices": ["node device: pauses lost lost", "device brick: follows follows"],
        "exports": [
            "volume export: pauses blocks follows pauses follows",
            "volume gateway: blocks blocks blocks blocks follows",
            "node gateway: pauses follows blocks",
        ],
        "geo-replication": [
            "volume geo-session: pauses lost blocks pauses follows",
            "volume geo-secondary: pauses lost pauses lost follows",
        ],
        "quota": ["volume quota-limits: unaffected lost follows follows follows"],
        "shared-storage": ["volume shared-storage: pauses lost blocks follows follows"],
        "snapshots": [
            "volume snapshot: unaffected blocks follows unaffected unaffected",
            "volume snapshot-schedule: pauses lost follows unaffected unaffected",
            "node snapshot: pauses blocks blocks",
            "device snapshot: lost lost",
        ],
    ]

    @Test func everyFeatureWithDependentsHasRows() {
        let parts: [ControlPart] = BuiltInControl.parts + ControlPart.features
        let names: [String] = parts.filter { $0.dependents != nil }.map { $0.feature.name }
        let listed = Set(Self.table.filter { !$0.value.isEmpty }.keys)
        #expect(Set(names + ["built-in"]) == listed)
    }

    @Test func everyWayIntoAVolumeIsListed() async throws {
        try await RESTFixture.withFeatures { rest in
            try await rest.seedEveryDependent()
            let ann = try await rest.addUser("ann", .admin, volumes: "gv*")
            _ = try await rest.addUser("bob", .admin, volumes: "web")
            let path = "/v1/volumes/gv0/access"
            let found = try await rest.send(.get, path).value([AccessInfo].self)
            // The fixture's brick never confirms its rules, so they are unknown.
            let expected: [String] = [
                "mount", "nodes", "unapplied", "snapshot", "geo-session", "geo-secondary", "smb",
                "backup", "claim-pool", "claim", "user",
            ]
            #expect(found.map(\.kind) == expected)
            #expect(try await rest.send(as: ann, .get, path).status == 403)
        }
    }

    @Test func everyDependentHasItsEffects() async throws {
        let ofVolume: [String] = VolumeChangeKind.allCases.map(\.rawValue)
        let subjects: [(name: String, path: String, changes: [String])] = [
            ("volume", "volumes/gv0/dependents", ofVolume),
            ("volume", "volumes/\(SharedStorage.volumeName)/dependents", ofVolume),
            ("node", "peers/n7/dependents", NodeChangeKind.allCases.map(\.rawValue)),
            ("device", "device-dependents/n7/disk", DeviceChangeKind.allCases.map(\.rawValue)),
        ]
        try await RESTFixture.withFeatures { rest in
            try await rest.seedEveryDependent()
            var rows: [String] = []
            for subject in subjects {
                let answer = try await rest.send(.get, "/v1/\(subject.path)")
                for found in try answer.value([DependentInfo].self) {
                    let effects: [String] = subject.changes.map { found.effects[$0] ?? "missing" }
                    rows.append("\(subject.name) \(found.kind): \(effects.joined(separator: " "))")
                }
            }
            let expected: [String] = Self.table.values.joined().sorted()
            #expect(rows.sorted() == expected)
        }
    }
}
