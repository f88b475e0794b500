import GlusterModel
import HTTPTypes
import RESTAPI
import StoreAPI
import StoreMirror
import StoreTesting
import Testing

@testable import RESTControl

@Suite struct RestorePreviewTests {
    private static let peer = PeerID(high: 2, low: 2)

    @Test(arguments: ["{}", #"{"snapshot":"renamed.db"}"#])
    func statesWhatDoesNotResume(body: String) async throws {
        try await RESTFixture.with { rest in
            let answer = try await rest.send(.post, "/v1/cluster/recover?dry-run=true", body: body)
            let notes = try answer.value(DryRunInfo.self).notes
            #expect(notes == RestorePreview.workNotes)
            let text: String = notes.joined(separator: "\n")
            #expect(text.contains("user delete") && text.contains("user token revoke"))
        }
    }

    private func set(_ option: String, of name: String, _ rest: RESTFixture) async throws {
        let keys = try await rest.store.identity().keys
        let entry = try #require(
            rest.mirror.view.values[keys.volumeName(VolumeName(validating: name))])
        let id = try #require(VolumeID(String(decoding: entry.value, as: UTF8.self)))
        let options = try RecordCoding.encode(StoredOptions([option: "on"]))
        try await rest.put([.put(key: keys.volumeOptions(id), value: options)])
    }

    @Test func namesVolumesThatWereCreatedOrChangedAfterTheSnapshot() async throws {
        try await RESTFixture.with { rest in
            for name in ["early", "late", "moved", "tuned"] {
                try await rest.addVolume(name, bricksOn: [Self.peer])
            }
            try await set("features.shard", of: "early", rest)
            var saved = ClusterState(rest.mirror.view).volumes.values.map { SnapshotVolume($0) }
            for index in saved.indices where "\(saved[index].volfileName)" == "moved" {
                saved[index].bricks = []
            }
            try await set("features.shard", of: "late", rest)
            try await set("features.read-only", of: "tuned", rest)
            try await rest.addVolume("new", bricksOn: [Self.peer])
            let notes = RestorePreview.notes(restoring: saved, over: ClusterState(rest.mirror.view))
            #expect(
                notes.map { $0.split(separator: " after").first } == [
                    "restoring the store may stop volume late, because sharding was enabled",
                    "restoring the store may stop volume moved, because its brick list changed",
                    "restoring the store may stop volume new, because the volume was created",
                ])
        }
    }

    @Test func unknownContentsAreNotReportedAsUnchanged() async throws {
        try await RESTFixture.with { rest in
            let notes = RestorePreview.notes(restoring: nil, over: ClusterState(rest.mirror.view))
            #expect(notes.count == 1)
        }
    }
}
