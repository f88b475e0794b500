import EventLoops
import StoreAPI
import StoreMirror
import StoreSchema

/// Adds events to the write that causes them, so that both are stored or neither is.
struct EventRecorder: Sendable {
    let mirror: StoreMirror
    let gates: FeatureGates

    /// Returns `operations` unchanged while older nodes would refuse events. `caller` is the user
    /// or address in the change's job, if it has one.
    func adding(
        _ events: [StoredEvent], by caller: String? = nil, to operations: [StoreAPI.Operation]
    ) throws -> [StoreAPI.Operation] {
        let view = mirror.view
        // No write that has an event is near the limit of operations.
        guard !events.isEmpty, operations.count < StoreAPI.Limits.txnOperationsMax,
            let identity = view.identity,
            gates.isOpen(.events, at: view.values[identity.keys.schemaVersion])
        else { return operations }
        let record = StoredEvents(atMs: ServiceClock.system.unixMs(), by: caller, events: events)
        return operations + [try identity.keys.putting(record, by: identity.peer)]
    }
}
