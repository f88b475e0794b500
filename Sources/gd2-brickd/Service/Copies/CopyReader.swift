import BrickFormat
import GD2Error
import Glibc
import GlusterModel
import HostSystem
import VolumeData

extension BrickPath {
    fileprivate static func isInternal(_ name: String) -> Bool {
        isGlusterMetadata(name) || name == ".trashcan" || name == "lost+found"
    }
}

/// Reads a ``CopyReport``. It blocks on the disk.
struct CopyReader {
    private struct Failure: Error { var reason: String }

    private let brick: Brick
    private let volume: Volume
    private let deadline: ContinuousClock.Instant
    private var names: FileNames

    init(_ brick: Brick, of volume: Volume, until deadline: ContinuousClock.Instant) {
        self.brick = brick
        self.volume = volume
        self.deadline = deadline
        names = FileNames(brick.path)
    }

    mutating func report() -> CopyReport {
        var report: CopyReport
        do { report = try read() } catch { report = CopyReport(failure: error.reason) }
        if volume.head.resetting?.contains(brick.index) == true {
            do { _ = try BrickDirectory(path: brick.path).hasFiles(of: volume.id) } catch {
                report.isWiped = error.code == .conflict
            }
        }
        return report
    }

    private mutating func read() throws(Failure) -> CopyReport {
        try checkVolumeID()
        let mark = FillMark(brick.path)
        if mark.isUnannounced { return CopyReport(fill: .unannounced) }
        guard let isUnfilled = mark.isSet else { throw Self.unreadable(errno) }
        var report = CopyReport(fill: isUnfilled ? .healing : .filled)
        // A brick process creates the heal index when it first starts.
        if volume.head.state == .created, access("\(brick.path)/.glusterfs/indices", F_OK) != 0,
            errno == ENOENT
        {
            return report
        }
        // A heal moves the entry of a directory to its children, which one pass could miss.
        switch volume.topology.layout {
        case .distribute: break
        case .replicate:
            report.accused = try accusations().merging(accusations(), uniquingKeysWith: max)
        case .disperse: report.versions = try zip(versions(), versions()).map { $0 &+ $1 &* 2 }
        }
        report.corruptedFiles = try corruptedFiles()
        return report
    }

    private func checkVolumeID() throws(Failure) {
        let found = Xattrs("\(brick.path)").read("trusted.glusterfs.volume-id", atMost: 16)
        guard found != nil || errno == ENODATA || errno == ENOENT else {
            throw Self.unreadable(errno)
        }
        let id = (found ?? []) + [UInt8](repeating: 0, count: 16)
        guard id.starts(with: volume.id.bytes) else {
            throw Failure(reason: "its volume ID is missing or wrong; its disk may not be mounted")
        }
    }

    /// `trusted.afr.VOLUME-client-N` counts the changes that brick N has missed (GlusterFS
    /// xlators/cluster/afr/src/afr-transaction.c).
    private mutating func accusations() throws(Failure) -> [Int: Int] {
        let set = volume.topology.subvolumes.first { $0.contains(brick) } ?? []
        let prefix = "trusted.afr.\(volume.head.volfileName)-client-"
        let attributes = set.filter { $0 != brick }.map { ($0.index, prefix + "\($0.index)") }
        var counts: [Int: Int] = [:]
        try forEach(in: HealIndex(brick.path)) { id, names throws(FileNames.ReadFailure) in
            for (index, name) in attributes
            where try names.attribute(name, of: id)?.contains(where: { $0 != 0 }) == true {
                counts[index, default: 0] += 1
            }
        }
        // The accusation that protects `.shard` from a new brick may not be indexed yet.
        for (index, name) in attributes where counts[index] == nil {
            let counters: [UInt8]?
            do { counters = try names.attribute(name, of: ShardAccusations.directoryID) } catch {
                throw Self.unreadable(error.code)
            }
            if counters?.contains(where: { $0 != 0 }) == true { counts[index] = 1 }
        }
        return counts
    }

    /// The root is always included: until the first crawl, it is the only sign that a brick is
    /// empty. The heal indexes each child before it updates the version of the parent (GlusterFS
    /// xlators/cluster/ec/src/ec-heal.c, `ec_set_new_entry_dirty` and `__ec_heal_entry`).
    private mutating func versions() throws(Failure) -> [UInt32] {
        var sums = [UInt32](repeating: 0, count: HealLimits.versionBuckets)
        sums[CopyReport.directoryBucket] = try rootChecksum()
        try forEach(in: HealIndex(brick.path)) { id, names throws(FileNames.ReadFailure) in
            guard id != FileNames.rootID else { return }
            let version = try Self.version(of: id, &names)
            let sum = Self.checksum(Array(id.utf8) + version)
            if names.isDirectory(id) {
                sums[CopyReport.directoryBucket] &+= sum
            } else if !version.isEmpty {
                sums[1 + Int(Self.checksum(id.utf8) % UInt32(sums.count - 1))] &+= sum
            }
        }
        return sums
    }

    private mutating func rootChecksum() throws(Failure) -> UInt32 {
        let version: [UInt8]
        do { version = try Self.version(of: FileNames.rootID, &names) } catch {
            throw Self.unreadable(error.code)
        }
        // The first 8 bytes count changes to the entries. They stay 0 if a client exits before its
        // delayed update of the version, and then only the names show a difference.
        guard version.prefix(8).allSatisfy({ $0 == 0 }) else { return Self.checksum(version) }
        guard let entries = directoryEntries("\(brick.path)") else { throw Self.unreadable(errno) }
        return entries.filter { !BrickPath.isInternal($0) }
            .reduce(Self.checksum(version)) { $0 &+ Self.checksum($1.utf8) }
    }

    /// Empty if the file has no version, or version 0.
    private static func version(of id: String, _ names: inout FileNames)
        throws(FileNames.ReadFailure) -> [UInt8]
    {
        let version = try names.attribute("trusted.ec.version", of: id) ?? []
        return version.allSatisfy { $0 == 0 } ? [] : version
    }

    /// The quarantine keeps an entry for a while after its file has been repaired (GlusterFS
    /// xlators/features/bit-rot/src/stub/bit-rot-stub-helpers.c).
    private mutating func corruptedFiles() throws(Failure) -> Int {
        guard access("\(brick.path)/.glusterfs/quarantine", F_OK) == 0 || errno != ENOENT else {
            return 0
        }
        var count = 0
        let quarantine = HealIndex(brick.path, directory: "quarantine")
        try forEach(in: quarantine) { id, names throws(FileNames.ReadFailure) in
            if try names.attribute("trusted.bit-rot.bad-file", of: id) != nil { count += 1 }
        }
        return count
    }

    private mutating func forEach(
        in index: HealIndex, _ body: (String, inout FileNames) throws(FileNames.ReadFailure) -> Void
    ) throws(Failure) {
        var failure: Failure?
        let isRead = index.scan { id in
            do throws(FileNames.ReadFailure) { try body(id, &names) } catch {
                failure = Self.unreadable(error.code)
            }
            if ContinuousClock.now > deadline {
                failure = Failure(
                    reason: "reading its heal index timed out (it may have too many entries)")
            }
            return failure == nil
        }
        if let failure { throw failure }
        guard isRead else { throw Failure(reason: "its heal index is unreadable") }
    }

    private static func unreadable(_ code: Int32) -> Failure {
        Failure(reason: "its disk is unreadable: \(String(cString: strerror(code)))")
    }

    /// FNV-1a. Swift's `Hasher` gives a different result in each process.
    private static func checksum(_ bytes: some Sequence<UInt8>) -> UInt32 {
        bytes.reduce(2_166_136_261) { ($0 ^ UInt32($1)) &* 16_777_619 }
    }
}
