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

    private func notes(_ rest: RESTFixture, epoch: UInt64, revision: Int64) async throws -> [String]
    {
        let body = #"{"snapshot":"\#(epoch)-\#(revision)-1700000000.db"}"#
        return try await rest.send(.post, "/v1/cluster/recover?dry-run=true", body: body)
            .value(DryRunInfo.self).notes.filter { !RestorePreview.workNotes.contains($0) }
    }

    @Test(arguments: ["{}", #"{"snapshot":"renamed.db"}"#])
    func statesWhatDoesNotResume(body: String) async throws {
        try await RESTFixture.with { rest in
            let answer = try await rest.send(.post, "/v1/cluster/recover?dry-run=true", body: body)
            let notes = try answer.value(DryRunInfo.self).notes
            #expect(notes == RestorePreview.workNotes)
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

    @Test func namesVolumesThatWereCreatedOrShardedAfterTheSnapshot() async throws {
        try await RESTFixture.with { rest in
            for name in ["early", "late", "tuned"] {
                try await rest.addVolume(name, bricksOn: [Self.peer])
            }
            try await set("features.shard", of: "early", rest)
            let revision = rest.mirror.view.revision
            try await set("features.shard", of: "late", rest)
            try await set("features.read-only", of: "tuned", rest)
            try await rest.addVolume("new", bricksOn: [Self.peer])
            let epoch = try await rest.store.identity().epoch.number
            let notes = try await notes(rest, epoch: epoch, revision: revision)
            #expect(
                notes.map { $0.split(separator: " after").first } == [
                    "restoring the store may stop volume late, "
                        + "because it is sharded and its options changed",
                    "restoring the store may stop volume new, because the volume was created",
                ])
        }
    }

    @Test func warnsThatASnapshotOfAnotherEpochCannotBeCompared() async throws {
        try await RESTFixture.with { rest in
            try await rest.addVolume("gv0", bricksOn: [Self.peer])
            let epoch = try await rest.store.identity().epoch.number
            let notes = try await notes(rest, epoch: epoch - 1, revision: 1_000)
            #expect(notes.count == 1)
            #expect(notes.first?.contains("older than the last restore or recovery") == true)
        }
    }
}
