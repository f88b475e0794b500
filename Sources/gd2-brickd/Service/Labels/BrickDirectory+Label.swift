import EventLoops
import FeatureModel
import FoundationEssentials
import GD2Error
import Glibc
import GlusterModel
import HostSystem
import NIOCore

/// The label is in `.glusterfs`, which clients cannot access and heals do not copy (GlusterFS
/// xlators/storage/posix/src/posix-entry-ops.c, `GF_HIDDEN_PATH`).
extension BrickDirectory {
    static let labelName = "gd2-volume.json"
    /// Holds the ID of a brick that has left its volume but keeps the volume ID. It is separate
    /// from the label, so that a late update of the label cannot clear it.
    private static let retired = "trusted.gd2.retired"

    var labelFile: String { "\(internals)/\(Self.labelName)" }

    /// Returns nil if there is no label, or if it was inherited by a clone or a reused directory.
    /// Throws if it is unreadable.
    func label() throws -> BrickLabel? {
        guard let label = try anyLabel(), isMarked(label.head.id) else { return nil }
        return label
    }

    private func anyLabel() throws -> BrickLabel? {
        guard let bytes = try DurableFile.read(labelFile, atMost: LabelLimits.fileBytes) else {
            return nil
        }
        guard let label = try? JSONDecoder().decode(BrickLabel.self, from: Data(bytes)),
            label.isConsistent
        else { throw GD2Error(.invalid, "\(labelFile) is damaged") }
        return label
    }

    /// Returns false if the directory is not that brick, or if its label is newer than the store.
    @discardableResult
    func write(_ label: BrickLabel) throws -> Bool {
        guard isMarked(label.head.id), FileStatus(internals) != nil else { return false }
        // A damaged label is replaced.
        let old = try? anyLabel()
        if old == label { return true }
        if old?.isAhead(of: label.volume, in: label.version.epoch, revision: label.version.revision)
            == true
        {
            return false
        }
        let isInherited = old != nil && old?.head.id != label.head.id
        let isOwn = old?.brick.id == label.brick.id || noted == label.brick.id.bytes
        guard isOwn || isInherited || (old == nil && noted == nil) else { return false }
        try DurableFile.replace(labelFile, with: Array(JSONEncoder().encode(label)))
        return true
    }

    func removeLabel() {
        for file in [labelFile, labelFile + ".new"] { logged("unlink", file, unlink(file)) }
    }

    func isAhead(of volume: Volume, in epoch: Epoch, revision: Int64?) -> Bool {
        (try? label())?.isAhead(of: volume, in: epoch, revision: revision) == true
    }

    func isRetired(_ brick: BrickID) -> Bool { Self.read(Self.retired, internals) == brick.bytes }

    func clearRetired() {
        if Xattrs(internals).has(Self.retired) { Xattrs(internals).logging().remove(Self.retired) }
    }

    /// Only logs a failure, because a dead disk must not block the change.
    static func setRetired(_ isRetired: Bool, _ brick: Brick) async {
        let directory = BrickDirectory(path: brick.path)
        _ = await blocking(within: LabelLimits.diskWait, on: LabelWriter.threads) { () -> Bool in
            let descriptor = open(directory.internals, O_RDONLY | O_DIRECTORY | O_CLOEXEC)
            guard descriptor >= 0 else { return false }
            defer { close(descriptor) }
            if isRetired {
                Xattrs(directory.internals).logging().set(Self.retired, to: brick.id.bytes)
            } else {
                directory.clearRetired()
            }
            return logged("fsync", directory.internals, fsync(descriptor)) == 0
        }
    }

    /// Whether `.shard` holds parts of files. `.shard/.remove_me` only lists deleted files
    /// (GlusterFS xlators/features/shard/src/shard.h).
    func hasShards() throws(GD2Error) -> Bool {
        let failure = refusal(.invalid, "\(text) has a .shard directory that cannot be read")
        guard let entries = DirectoryReader(text + "/.shard") else {
            if errno == ENOENT || errno == ENOTDIR { return false }
            throw failure
        }
        // A shard is named GFID.NUMBER.
        if entries.contains(where: { VolumeID(String($0.text.prefix(36))) != nil }) { return true }
        if entries.hasFailed() { throw failure }
        return false
    }
}
