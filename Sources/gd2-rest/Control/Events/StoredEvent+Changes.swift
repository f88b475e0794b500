import Feature
import FeatureControl
import GlusterModel
import StoreAPI
import Transaction

/// Builds events with the data for each kind of subject (docs/operators/events.md).
extension StoredEvent {
    /// Returns a volume event, or none for the hidden volume that serves a snapshot.
    static func volume(_ name: EventName, _ head: VolumeHead, _ more: [String: String] = [:])
        -> [StoredEvent]
    {
        head.snapshot == nil ? [StoredEvent(name, data(of: head).merging(more) { $1 })] : []
    }

    static func volume(_ events: [FeatureEvent], _ head: VolumeHead) -> [StoredEvent] {
        head.snapshot == nil ? events.map { StoredEvent($0, data(of: head)) } : []
    }

    static func renamed(_ head: VolumeHead, from old: VolumeName) -> [StoredEvent] {
        volume(.volumeRenamed, head, ["volume.old-name": "\(old)"])
    }

    /// The activation or deactivation of a snapshot.
    static func snapshot(_ snapshot: ServedSnapshot, isActive: Bool) -> StoredEvent {
        let what = isActive ? "activated" : "deactivated"
        return StoredEvent(
            "snapshot.\(what)", gluster: "SNAPSHOT_\(what.uppercased())",
            ["snapshot.name": "\(snapshot.name)", "volume.id": "\(snapshot.origin)"])
    }

    /// One event for the options that were set and one for those that were reset. `head` is nil for
    /// the options of the cluster.
    static func options(from old: [String: String], to new: [String: String], of head: VolumeHead?)
        -> [StoredEvent]
    {
        let volume = head.map { Self.data(of: $0) } ?? [:]
        let set = new.filter { old[$0.key] != $0.value }
        let reset = old.keys.filter { new[$0] == nil }.sorted()
        var events: [StoredEvent] = []
        if !set.isEmpty {
            events.append(StoredEvent(.optionsSet, volume.merging(set) { own, _ in own }))
        }
        if !reset.isEmpty {
            let names = ["options": reset.joined(separator: ",")]
            events.append(StoredEvent(.optionsReset, volume.merging(names) { own, _ in own }))
        }
        return events
    }

    /// The event of a job whose record changes from `old` to `new`.
    static func end(from old: JobRecord, to new: JobRecord) -> [StoredEvent] {
        guard !old.state.hasEnded else { return [] }
        switch new.state {
        case .running, .undoing: return []
        case .done:
            let event = SnapshotOperation(rawValue: new.operation)?.event
            return event.map { [StoredEvent($0, Self.data(of: new))] } ?? []
        case .failed, .cancelled:
            var data = Self.data(of: new)
            data["error"] = new.error?.message
            return [StoredEvent(new.state == .failed ? .jobFailed : .jobCancelled, data)]
        }
    }

    private init(_ event: FeatureEvent, _ data: [String: String]) {
        self.init(event.name, gluster: event.gluster, event.data.merging(data) { $1 })
    }

    private static func data(of volume: VolumeHead) -> [String: String] {
        ["volume.name": "\(volume.name)", "volume.id": "\(volume.id)"]
    }

    private static func data(of job: JobRecord) -> [String: String] {
        ["job.id": "\(job.id)", "job.operation": job.operation, "job.object": job.object]
    }
}
