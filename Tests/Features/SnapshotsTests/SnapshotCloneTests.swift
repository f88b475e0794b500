import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel
import Synchronization
import Testing

@testable import FeatureControl
@testable import FeatureNode

struct SnapshotCloneTests {
    private func clone(
        _ name: String, options: [String: String] = [:], on disk: BrickDisk? = nil
    ) async throws -> SnapshotClone {
        let core = try SnapshotVolumes()
        core.change { $0.topology.bricks.removeLast() }
        core.change { $0.options = options }
        var snapshot = Snapshot(
            core.current.volume, id: VolumeID(high: 0, low: 7), takenMs: 0, description: nil)
        if let disk { snapshot.disks = [0: disk] }
        return try await SnapshotClone(
            SnapCloneReq(name: name), of: snapshot, VolumeName(validating: "s1"), core)
    }

    @Test func btrfsCloneBricksAreNextToTheOriginals() async throws {
        let clone = try await clone("copy")
        #expect(clone.volume.topology.bricks.map { "\($0.path)" } == ["/d/copy-0"])
        #expect(clone.input.copies == [0: "/d/.gd2-snapshots/\(VolumeID(high: 0, low: 7))-0"])
        #expect(clone.volume.id != VolumeID(high: 0, low: 1))
        #expect("\(clone.volume.head.volfileName)" == "copy" && "\(clone.input.former)" == "gv0")
    }

    @Test func lvmCloneBrickPathsIdentifyTheirDisk() async throws {
        let mount = BrickDisk.Mount(directory: "/d", type: "xfs", options: "rw")
        let clone = try await clone("copy", on: BrickDisk(group: "vg-1", volume: "b", mount: mount))
        let path = clone.volume.topology.bricks[0].path
        let name = "gd2-\(clone.volume.id)-0"
        #expect("\(path)" == "/srv/gd2-clones/vg-1/\(name)/gv0")
        #expect(CloneDisk(of: path) == CloneDisk(group: "vg-1", volume: name))
        #expect(CloneMounts().isNeeded(by: clone.volume))
        #expect(clone.input.copies[0]?.hasPrefix("/dev/vg-1/gd2-") == true)
        for other in ["/d/gv0", "/srv/gd2-clones/vg", "/srv/gd2-clones-old/vg/b/x"] {
            #expect(CloneDisk(of: try BrickPath(validating: other)) == nil, "\(other)")
        }
    }

    @Test func dropsOptionsOfFeaturesThatAreNotCloned() async throws {
        let options = [
            "features.quota": "on", "features.inode-quota": "on", "changelog.changelog": "on",
            "geo-replication.indexing": "on", "features.read-only": "on",
        ]
        let clone = try await clone("copy", options: options)
        #expect(clone.volume.options == ["features.read-only": "on"])
    }

    @Test func getsTheCurrentAccessOptionsOfItsOrigin() async throws {
        let core = try SnapshotVolumes()
        core.change { $0.options = ["auth.allow": "h1,h2", "auth.ssl-allow": "c1"] }
        let snapshot = Snapshot(
            core.current.volume, id: VolumeID(high: 0, low: 7), takenMs: 0, description: nil)
        core.change { $0.options = ["auth.allow": "h1", "features.shard": "on"] }
        let clone = try await SnapshotClone(
            SnapCloneReq(name: "copy"), of: snapshot, VolumeName(validating: "s1"), core)
        #expect(clone.volume.options == ["auth.allow": "h1"])
    }

    @Test func aCloneOfSharedStorageIsClosed() async throws {
        let core = try SnapshotVolumes()
        let name = try VolumeName(validating: SharedStorage.volumeName)
        core.change { $0.head.name = name }
        core.change { $0.head.metadata[SharedStorage.metadataKey] = "enable" }
        let snapshot = Snapshot(
            core.current.volume, id: VolumeID(high: 0, low: 7), takenMs: 0, description: nil)
        let clone = try await SnapshotClone(
            SnapCloneReq(name: "copy"), of: snapshot, VolumeName(validating: "s1"), core)
        #expect(clone.volume.accessRules.isClosed)
    }

    @Test func keepsTheQuotaVersionToDetectStaleAccounting() async throws {
        let core = try SnapshotVolumes()
        core.change { volume in
            volume.topology.bricks.removeLast()
            let task = VolumeTask(id: "3", command: "count", startedMs: 0, for: volume.topology)
            volume.head.tasks = ["quota": task, "rebalance": task]
        }
        let snapshot = Snapshot(
            core.current.volume, id: VolumeID(high: 0, low: 7), takenMs: 0, description: nil)
        let clone = try await SnapshotClone(
            SnapCloneReq(name: "copy"), of: snapshot, VolumeName(validating: "s1"), core
        ).volume
        #expect(clone.quotaVersion == 3 && clone.head.tasks?.count == 1)
    }

    @Test func requestedMetadataReplacesTheSnapshots() async throws {
        let core = try SnapshotVolumes()
        core.change { $0.head.metadata = ["old": "1"] }
        let snapshot = Snapshot(
            core.current.volume, id: VolumeID(high: 0, low: 7), takenMs: 0, description: nil)
        func metadata(_ requested: [String: String]?) async throws -> [String: String] {
            let request = SnapCloneReq(name: "copy", metadata: requested)
            return try await SnapshotClone(
                request, of: snapshot, VolumeName(validating: "s1"), core
            )
            .volume.head.metadata
        }
        #expect(try await metadata(nil) == ["old": "1"])
        #expect(try await metadata(["new": "2"]) == ["new": "2"])
        await #expect(throws: GD2Error.self) { try await metadata(["_reserved": ""]) }
    }

    @Test func namesInUseOrOfNoUseAreRefused() async throws {
        for name in ["gv0", "", "a b", "all"] {
            await #expect(throws: GD2Error.self, "\(name)") { _ = try await clone(name) }
        }
    }

    /// The second node of the fixture has left the cluster.
    @Test func eachSetNeedsEnoughCopies() async throws {
        let core = try SnapshotVolumes()
        let snapshot = Snapshot(
            core.current.volume, id: VolumeID(high: 0, low: 7), takenMs: 0, description: nil)
        let name = try VolumeName(validating: "s1")
        let clone = try await SnapshotClone(SnapCloneReq(name: "copy"), of: snapshot, name, core)
        #expect(clone.volume.head.resetting == [1] && clone.input.missing == [1])
        #expect(clone.volume.topology.bricks.allSatisfy { $0.peer.low == 1 })
        core.state.withLock { $0.goneCopies = [0] }
        let error = await #expect(throws: GD2Error.self) {
            _ = try await SnapshotClone(SnapCloneReq(name: "copy"), of: snapshot, name, core)
        }
        #expect(error?.message.contains("h1:/d/gv0 is missing") == true)
        #expect(error?.message.contains("has left the cluster") == true)
    }
}
