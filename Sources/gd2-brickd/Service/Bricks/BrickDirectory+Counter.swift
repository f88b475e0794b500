import FeatureModel
import GD2Error
import Glibc
import GlusterModel
import HostSystem

/// The ``BrickCounter``, stored as `BRICK-ID VALUE [held]`. The ID keeps a clone or a reused
/// directory from inheriting it.
extension BrickDirectory {
    private var counterFields: [String]? {
        guard let bytes = Xattrs(internals).read(BrickPath.counterAttribute, atMost: 128) else {
            return errno == ENODATA ? [] : nil
        }
        return String(decoding: bytes, as: UTF8.self).split(separator: " ").map { String($0) }
    }

    var isHeld: Bool { counterFields?.last == "held" }
    var hasOldFiles: Bool { FileTree.exists(path.revertedFiles) }

    /// Returns nil if the disk is unreadable or not mounted.
    func counter(of brick: BrickID, in volume: VolumeID) -> BrickCounter? {
        guard isMarked(volume), let fields = counterFields else { return nil }
        let isOwn = fields.count > 1 && fields[0] == "\(brick)"
        return BrickCounter(
            value: isOwn ? Int(fields[1]) : nil, isHeld: isOwn && fields.last == "held",
            hasOldFiles: hasOldFiles)
    }

    /// The new value is durable when this returns. With `holds`, the brick can no longer start.
    func setCounter(_ change: CounterCalls.Change, holds: Bool = false) throws(GD2Error) {
        let lock = try lockInternals()
        defer { unlock(lock) }
        guard let old = counter(of: change.brick, in: change.volume), old.value == change.found,
            holds || !old.isHeld
        else { throw refusal(.conflict, "\(text) has changed since it was examined") }
        let value = "\(change.brick) \(change.next)" + (holds ? " held" : "")
        guard Xattrs(internals).set(BrickPath.counterAttribute, to: Array(value.utf8)),
            fsync(lock) == 0
        else { throw writeFailure() }
    }

    /// Turns a held brick into an empty replacement, without deleting anything. Its process must
    /// have exited. With `releases`, the brick can start again. This is idempotent.
    func setFilesAside(of volume: VolumeID, releases: Bool) throws(GD2Error) {
        let lock = try lockInternals()
        defer { unlock(lock) }
        guard isMarked(volume), let fields = counterFields, fields.count == 3,
            let value = Int(fields[1])
        else { throw refusal(.conflict, "\(text) has changed since it was examined") }
        try markEmpty(volume)
        try sync()
        // Only a directory inside the brick is sure to be on its file system and subvolume.
        let target = "\(path.revertedFiles)/\(value)"
        let parents = [path.revertedFiles, target]
        try moveEntries(of: text, into: parents) { $0 == ".glusterfs" || $0 == "lost+found" }
        try moveEntries(of: internals, into: parents + [target + "/.glusterfs"]) {
            $0.hasPrefix("gd2-")
        }
        try sync()
        guard fsync(lock) == 0 else { throw writeFailure() }
        guard releases else { return }
        guard Xattrs(internals).remove(BrickPath.counterAttribute), fsync(lock) == 0 else {
            throw writeFailure()
        }
    }

    /// `directories` are the target's missing parents, followed by the target.
    private func moveEntries(
        of source: String, into directories: [String], except stays: (String) -> Bool
    ) throws(GD2Error) {
        guard let reader = DirectoryReader(source) else { throw writeFailure() }
        let names: [[UInt8]] = reader.filter { !stays($0.text) }.map(\.name)
        if reader.hasFailed() { throw writeFailure() }
        guard !names.isEmpty, let target = directories.last else { return }
        for directory in directories {
            guard mkdir(directory, 0o700) == 0 || errno == EEXIST else { throw writeFailure() }
        }
        for name in names {
            let old: [UInt8] = Array("\(source)/".utf8) + name + [0]
            let new: [UInt8] = Array("\(target)/".utf8) + name + [0]
            guard rename(old, new) == 0 else { throw writeFailure() }
        }
    }

    /// A call that has timed out may still be running.
    private func lockInternals() throws(GD2Error) -> Int32 {
        let descriptor = open(internals, O_RDONLY | O_DIRECTORY | O_CLOEXEC)
        guard descriptor >= 0 else { throw writeFailure() }
        guard flock(descriptor, LOCK_EX | LOCK_NB) == 0 else {
            close(descriptor)
            throw refusal(.unavailable, "\(text) is busy; try again")
        }
        return descriptor
    }

    /// Closing is not enough while a child process that is being spawned shares the descriptor.
    private func unlock(_ descriptor: Int32) {
        logged("flock", internals, flock(descriptor, LOCK_UN))
        close(descriptor)
    }

    private func writeFailure() -> GD2Error {
        refusal(.unavailable, "\(text) cannot be written: \(errorText())")
    }
}
