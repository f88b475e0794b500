import Feature
import GD2Error
import GlusterModel
import VolumeData

/// Refuses to add sets if the directories cannot be prepared (``RootTime``, ``RootLayout``,
/// ``MDSMarks``).
struct RootAdmission: Admission {
    func review(_ change: VolumeChange, _ core: any VolumeCore) async throws(GD2Error) -> [String] {
        guard case .moreSets(let volume) = change, volume.head.state != .created else { return [] }
        let survey = await RootSurvey(of: volume, core)
        let unavailable = volume.topology.bricks.first {
            survey.roots[$0.index]?.isWritable != true && !survey.olderNodes.contains($0.peer)
        }
        if let unavailable, volume.topology.subvolumes.count == 1 {
            try RootLayout.requireHealable(unavailable, of: volume, core)
            if let reason = await Self.writeBlocker(of: volume, core) {
                throw RootLayout.failure(without: unavailable, of: volume, reason, core)
            }
        } else if survey.hasInvalidTime, let reason = await Self.writeBlocker(of: volume, core) {
            throw RootTime.failure(in: volume, reason)
        }
        if volume.topology.subvolumes.count == 1 {
            // The error names the node to upgrade.
            let batch = await MDSBatch.survey(volume, from: MDSCalls.buckets, core)
            if batch.failures.values.contains(where: { $0.code == .conflict }) {
                try batch.requireAllSets(core)
            }
        }
        return []
    }

    /// Returns the reason a client cannot modify the root, or nil if the root is writable.
    private static func writeBlocker(of volume: Volume, _ core: any VolumeCore) async -> String? {
        guard volume.head.state == .started else { return "the volume is stopped" }
        let readOnly = "features.read-only"
        if volume.options[readOnly] == "on" { return "\(readOnly) is on" }
        let isOnline = await Outage(of: volume, core).unavailableSet(of: volume, core) == nil
        return isOnline ? nil : "too few bricks are online"
    }
}
