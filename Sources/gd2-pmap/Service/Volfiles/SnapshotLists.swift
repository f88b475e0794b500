import Formats
import GlusterModel
import GlusterRPC
import StoreMirror
import Synchronization

/// Gives each snapd the active snapshots of its volume, and notifies it when they change (GlusterFS
/// snapview-server-mgmt.c).
final class SnapshotLists: Sendable {
    private struct Reader {
        var connection: RPCConnection
        var volume: String
        var known: [VolumeID]
    }

    private let volfiles: VolfileServer
    private let readers = Mutex<[Int: Reader]>([:])

    init(volfiles: VolfileServer) { self.volfiles = volfiles }

    /// Encodes `gf_getsnap_name_uuid_rsp`. Snapshots are listed only for root on this node.
    func reply(for volume: String, to connection: RPCConnection) -> [UInt8] {
        let found: [Volume] = readers.withLock { readers in
            guard connection.peer.isTrusted else { return [] }
            let found = active()(volume)
            readers[connection.id] = Reader(
                connection: connection, volume: volume, known: found.map(\.id))
            return found
        }
        var values = ["snap-count": "\(found.count)"]
        for (number, served) in zip(1..., found) {
            values["snap-volname.\(number)"] = "\(served.name)"
            // Each activation has a new ID, so that snapd reconnects.
            values["snap-id.\(number)"] = "\(served.id)"
            values["snapname.\(number)"] = served.head.snapshot?.name.description
        }
        var xdr = XDRWriter()
        xdr.put(UInt64(0))
        xdr.put(string: "")
        xdr.put(opaque: GlusterDict(texts: values).bytes)
        return xdr.bytes
    }

    func notify() {
        let all = readers.withLock { Array($0.values) }
        guard !all.isEmpty else { return }
        let active = active()
        for reader in all where active(reader.volume).map(\.id) != reader.known {
            reader.connection.callBack(
                program: Programs.callback, version: Programs.Callback.version,
                procedure: Programs.Callback.getSnapshots)
        }
    }

    func close(_ connection: RPCConnection) { readers.withLock { $0[connection.id] = nil } }

    /// Returns a lookup of active snapshots by the name of their origin volume.
    private func active() -> (String) -> [Volume] {
        let cluster = volfiles.cluster
        let served = cluster.volumes.values.filter {
            $0.head.snapshot != nil && $0.head.state == .started
        }
        let byOrigin = Dictionary(
            grouping: served.sorted { $0.name < $1.name }, by: \.head.snapshot?.origin)
        return { byOrigin[cluster.volume(everNamed: $0)?.id] ?? [] }
    }
}
