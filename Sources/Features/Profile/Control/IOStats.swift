import FeatureAPI
import FoundationEssentials

/// A brick's debug/io-stats report, as written by `io_stats_dump_global_to_dict` and
/// `io_stats_dump_stats_to_dict` in GlusterFS's xlators/debug/io-stats/src/io-stats.c. Operations
/// that were never called are omitted.
struct IOStats {
    let values: [String: String]

    /// Since the brick started.
    var cumulative: ProfileStats? { values["cumulative"].flatMap(stats) }
    /// Since the previous query.
    var interval: ProfileStats? { values["interval"].flatMap(stats) }

    private func stats(_ interval: String) -> ProfileStats? {
        guard let duration = values["\(interval)-duration"] else { return nil }
        var found = Self.calls.enumerated().compactMap { number, name -> Call? in
            let key = "\(interval)-\(number)"
            guard let hits = values["\(key)-hits"] else { return nil }
            return Call(
                name: name, hits: hits, average: values["\(key)-avglatency"] ?? "0",
                shortest: values["\(key)-minlatency"] ?? "0",
                longest: values["\(key)-maxlatency"] ?? "0")
        }
        for (index, name) in Self.upcalls.enumerated() {
            guard let hits = values["\(interval)-\(index + 1)-upcall-hits"] else { continue }
            found.append(Call(name: name, hits: hits, average: "0", shortest: "0", longest: "0"))
        }
        let total = found.reduce(0) { $0 + $1.time }
        return ProfileStats(
            duration: duration, dataRead: values["\(interval)-total-read"] ?? "0",
            dataWritten: values["\(interval)-total-write"] ?? "0", interval: interval,
            latency: total,
            calls: Dictionary(uniqueKeysWithValues: found.map { ($0.name, $0.shape(of: total)) }),
            blocks: blocks(interval))
    }

    private struct Call {
        var name: String
        var hits: String
        var average: String
        var shortest: String
        var longest: String
        var time: Double { (Double(hits) ?? 0) * (Double(average) ?? 0) }

        func shape(of total: Double) -> ProfileCall {
            // gluster prints two decimals.
            let share = total > 0 ? (time / total * 10_000).rounded() / 100 : 0
            return ProfileCall(
                hits: hits, average: average, shortest: shortest, longest: longest,
                percentage: "\(share)")
        }
    }

    private func blocks(_ interval: String) -> [ProfileBlocks] {
        (0..<32).compactMap { power in
            let size = UInt64(1) << power
            // io-stats prints the size as a signed 32-bit number, so the largest size overflows.
            let name = Int32(truncatingIfNeeded: size)
            let reads = values["\(interval)-read-\(name)"].flatMap { UInt64($0) } ?? 0
            let writes = values["\(interval)-write-\(name)"].flatMap { UInt64($0) } ?? 0
            guard reads + writes > 0 else { return nil }
            return ProfileBlocks(size: size, reads: reads, writes: writes)
        }
    }

    var files: [TopFile] {
        let count = values["members"].flatMap { Int($0) } ?? 0
        return (0..<max(count, 0)).prefix(ProfileLimits.listed).compactMap { number -> TopFile? in
            guard let path = values["filename-\(number + 1)"] else { return nil }
            var file = TopFile(
                path: path, value: values["value-\(number + 1)"].flatMap { UInt64($0) } ?? 0,
                seconds: values["time-sec-\(number + 1)"].flatMap { Int64($0) })
            file.microseconds = values["time-usec-\(number + 1)"].flatMap { Int($0) }
            return file
        }
    }

    var open: OpenFiles? {
        guard let now = values["current-open"].flatMap({ UInt64($0) }) else { return nil }
        return OpenFiles(
            now: now, most: values["max-open"].flatMap { UInt64($0) } ?? now,
            mostAt: values["max-openfd-time"] ?? "")
    }

    var throughput: Double? { values["throughput"].flatMap { Double($0) } }
    /// The duration of the throughput measurement.
    var microseconds: Double? { values["time"].flatMap { Double($0) } }

    /// `gf_upcall_list` of libglusterfs/src/globals.c, starting at 1.
    private static let upcalls = [
        "UPCALL", "CI_IATT", "CI_XATTR", "CI_RENAME", "CI_UNLINK", "CI_FORGET", "LEASE_RECALL",
    ]

    /// In the order of `glusterfs_fop_t` (libglusterfs/src/glusterfs/glusterfs-fops.h).
    private static let calls = [
        "NULL", "STAT", "READLINK", "MKNOD", "MKDIR", "UNLINK", "RMDIR", "SYMLINK", "RENAME",
        "LINK", "TRUNCATE", "OPEN", "READ", "WRITE", "STATFS", "FLUSH", "FSYNC", "SETXATTR",
        "GETXATTR", "REMOVEXATTR", "OPENDIR", "FSYNCDIR", "ACCESS", "CREATE", "FTRUNCATE", "FSTAT",
        "LK", "LOOKUP", "READDIR", "INODELK", "FINODELK", "ENTRYLK", "FENTRYLK", "XATTROP",
        "FXATTROP", "FGETXATTR", "FSETXATTR", "RCHECKSUM", "SETATTR", "FSETATTR", "READDIRP",
        "FORGET", "RELEASE", "RELEASEDIR", "GETSPEC", "FREMOVEXATTR", "FALLOCATE", "DISCARD",
        "ZEROFILL", "IPC", "SEEK", "LEASE", "COMPOUND", "GETACTIVELK", "SETACTIVELK", "PUT",
        "ICREATE", "NAMELINK", "COPY_FILE_RANGE",
    ]
}
