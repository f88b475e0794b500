import FoundationEssentials
import StoreAPI
import Synchronization

/// Caches the verification of snapshot files. Every health check lists the snapshots, and would
/// otherwise read all of them in full.
final class VerifiedSnapshots: Sendable {
    private struct Entry {
        /// The file's modification time, size and inode number.
        var version: String
        var verifiedAtSeconds: Int
        var snapshot: StoreSnapshot
    }

    /// A disk can corrupt a file without changing its metadata.
    private static let validSeconds = 3_600
    /// Timestamps are coarse, so a second write may leave a recent modification time as it is.
    private static let settledSeconds = 2.0

    private let entries = Mutex<[String: Entry]>([:])

    /// Calls `verify` for each file that is new, has changed or is due to be verified again.
    func results(for paths: [String], nowSeconds: Int, verify: (String) -> StoreSnapshot?)
        -> [StoreSnapshot]
    {
        let known = entries.withLock { $0 }
        var kept: [String: Entry] = [:]
        defer { entries.withLock { [kept] in $0 = kept } }
        return paths.compactMap { path in
            guard let file = try? FileManager.default.attributesOfItem(atPath: path),
                let modified = (file[.modificationDate] as? Date)?.timeIntervalSince1970,
                Double(nowSeconds) - modified >= Self.settledSeconds
            else { return verify(path) }
            let version = "\(modified) \(file[.size] ?? "") \(file[.systemFileNumber] ?? "")"
            if let entry = known[path], entry.version == version,
                (0..<Self.validSeconds).contains(nowSeconds - entry.verifiedAtSeconds)
            {
                kept[path] = entry
                return entry.snapshot
            }
            let snapshot = verify(path)
            // A read error may be temporary, so only successes are cached.
            if let snapshot, !snapshot.isDamaged {
                kept[path] = Entry(
                    version: version, verifiedAtSeconds: nowSeconds, snapshot: snapshot)
            }
            return snapshot
        }
    }
}
