import EventLoops
import Formats
import GlusterModel
import GlusterRPC
import Networks
import StoreMirror

/// Serves the requests that gd2-brickd sends as gd2-specific events.
struct BrickdRequests {
    let volfiles: VolfileServer
    let clients: ClientRegistry
    var clock: ServiceClock = .system

    /// Returns nil for a native GlusterFS event.
    func result(of event: EventNotification) async -> Int32? {
        let pid = event.values["pid"].flatMap { Int32($0) } ?? 0
        switch event.event {
        case EventNotification.dumpClient: return askForDump(event.values)
        case EventNotification.opVersion: return Int32(clamping: clients.opVersion(of: pid) ?? 0)
        case EventNotification.refetch: return await refetch(pid, event.values).rawValue
        default: return nil
        }
    }

    /// Returns the encoded response, with the first blocker.
    func secretBlockers(_ values: [String: String]) -> [UInt8] {
        guard let step = Int(values["step"] ?? ""),
            let blockers = SecretReadiness(volfiles: volfiles, clients: clients).blockers(at: step)
        else { return EventNotification.reply() }
        return EventNotification.reply(1, values: blockers.min().map { ["blocker": $0] } ?? [:])
    }

    private func refetch(_ pid: Int32, _ values: [String: String]) async
        -> EventNotification.Refetch
    {
        guard let volume = VolumeID(values["volume"] ?? ""),
            let revision = Int64(values["revision"] ?? ""),
            await wait(until: { volfiles.cluster.volumeRevisions[volume] ?? 0 >= revision }),
            let process = clients.beginRefetch(pid: pid, key: values["volfile"] ?? "", volfiles)
        else { return .notFetched }
        if process.needsRestart { return .needsRestart }
        process.connection.callBack(
            program: Programs.callback, version: Programs.Callback.version,
            procedure: Programs.Callback.fetchSpec)
        return await wait { clients.hasRefetched(process.connection) } ? .fetched : .notFetched
    }

    private func wait(until isDone: () -> Bool) async -> Bool {
        let deadline = ContinuousClock.now + Limits.refetchWait
        while !isDone() {
            guard ContinuousClock.now < deadline,
                (try? await clock.sleep(Limits.refetchPoll)) != nil
            else { return false }
        }
        return true
    }

    /// Triggers a state dump in the process with that pid, if it uses gfapi (GlusterFS glfs-mgmt.c,
    /// `mgmt_cbk_statedump`).
    private func askForDump(_ spec: [String: String]) -> Int32 {
        guard let host = spec["host"].flatMap(IPAddress.init),
            let pid = spec["pid"].flatMap({ UInt32($0) })
        else { return 0 }
        var xdr = XDRWriter()
        xdr.put(pid)
        let connections = clients.connections(of: spec["volume"] ?? "").filter {
            IPAddress(bytes: $0.peer.remote) == host
        }
        for connection in connections {
            connection.callBack(
                program: Programs.callback, version: Programs.Callback.version,
                procedure: Programs.Callback.statedump, body: xdr.bytes)
        }
        return Int32(connections.count)
    }
}
