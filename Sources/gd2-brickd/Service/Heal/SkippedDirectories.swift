import BrickFormat
import GlusterModel

/// Restarts the heal of directories whose older files a granular heal has skipped.
///
/// A directory that is new on a replica needs a full heal. AFR requests one by setting the data
/// counter of an accusation, but only on the source bricks of the parent directory's heal. A heal
/// from any other brick copies only the latest changes and clears the entry counters (GlusterFS
/// afr-self-heal-entry.c, `afr_need_full_heal`). The directory then stays incomplete on the
/// replica. Marking the directory dirty makes AFR merge its entries from all bricks.
enum SkippedDirectories {
    private static let dirty = "trusted.afr.dirty"
    /// The counters of data, metadata and entries, each in network byte order.
    private static let dirtyEntries: [UInt8] = [0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1]

    static func mark(in volume: Volume, on peer: PeerID) async {
        guard case .replicate = volume.topology.layout else { return }
        _ = await HealHandlers.each(of: volume, peer) { brick, _ in
            let deadline = ContinuousClock.now + HealLimits.notesTime
            let names = FileNames(brick.path)
            return HealIndex(brick.path).scan { id in
                if names.isDirectory(id), isSkipped(names.attributes("trusted.afr.", of: id)) {
                    names.setAttribute(dirty, to: dirtyEntries, ofDirectory: id)
                }
                return ContinuousClock.now < deadline
            }
        }
    }

    /// A merge would bring deleted files back, so no change to the entries may be pending.
    static func isSkipped(_ counters: [String: [UInt8]]) -> Bool {
        let isSet = { (counter: ArraySlice<UInt8>) in counter.contains { $0 != 0 } }
        return counters.values.contains { isSet($0.prefix(4)) }
            && !counters.values.contains { isSet($0.dropFirst(8)) }
    }
}
