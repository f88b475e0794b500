import GlusterModel
import StoreAPI

extension StoredEvent {
    /// Each event's index in GlusterFS's events/eventskeygen.py, and its fields as GlusterFS names
    /// them (the `gf_event` calls in cli/src and glusterd-handler.c), with their keys in ``data``.
    /// ``DaemonEvent`` accepts none of these indices, so a relayed event is never stored again.
    private static let formats: [String: (number: Int, fields: [String: String])] = {
        let (name, volume) = (["name": "volume.name"], ["volume": "volume.name"])
        let peer = ["host": "peer.name"]
        let brick = ["peer": "peer.name", "volume": "volume.name", "brick": "brick.path"]
        let session = ["primary": "volume.name"]
        let snapshot = ["snapshot_name": "snapshot.name"]
        var formats: [String: (number: Int, fields: [String: String])] = [:]
        func add(_ numbers: [String: Int], _ fields: [String: String]) {
            for (event, number) in numbers { formats[event] = (number, fields) }
        }
        add(["PEER_ATTACH": 0, "PEER_DETACH": 1], peer)
        add(["VOLUME_CREATE": 2, "VOLUME_START": 3, "VOLUME_STOP": 4], name)
        add(["VOLUME_DELETE": 5, "VOLUME_SET": 6], name)
        add(["VOLUME_RESET": 7], ["name": "volume.name", "option": "options"])
        add(["BRICK_REPLACE": 10], ["Volume": "volume.name"])
        add(["GEOREP_CREATE": 11, "GEOREP_START": 12, "GEOREP_STOP": 13], session)
        add(["GEOREP_PAUSE": 14, "GEOREP_RESUME": 15, "GEOREP_DELETE": 16], session)
        add(["GEOREP_CONFIG_SET": 17, "GEOREP_CONFIG_RESET": 18], session)
        add(["SNAPSHOT_CREATED": 35, "SNAPSHOT_RESTORED": 43, "SNAPSHOT_DELETED": 45], [:])
        add(["SNAPSHOT_ACTIVATED": 37, "SNAPSHOT_DEACTIVATED": 39], snapshot)
        add(["BRICK_DISCONNECTED": 76, "BRICK_CONNECTED": 77], brick)
        add(["VOLUME_ADD_BRICK": 123, "VOLUME_REMOVE_BRICK_START": 125], volume)
        add(["VOLUME_REMOVE_BRICK_COMMIT": 127, "VOLUME_REMOVE_BRICK_STOP": 129], volume)
        add(["VOLUME_REBALANCE_START": 134, "VOLUME_REBALANCE_STOP": 135], volume)
        return formats
    }()

    /// Returns the event in the format of ``DaemonEvent``, or nil if glusterd has no such event.
    func datagram(atMs: Int64) -> String? {
        guard let gluster, let format = Self.formats[gluster] else { return nil }
        var fields = format.fields.compactMapValues { data[$0] }
        // Cluster options have no volume.
        if format.fields["name"] != nil, fields["name"] == nil { fields["name"] = "all" }
        if let object = data["job.object"] {
            // A job's object is `snapshot/NAME` or `volume/NAME`.
            let parts = object.split(separator: "/", maxSplits: 1)
            guard parts.count == 2 else { return nil }
            fields = ["\(parts[0])_name": String(parts[1])]
        }
        if let host = data["remote.host"], let volume = data["remote.name"] {
            fields["secondary"] = "\(host)::\(volume)"
        }
        if gluster == "VOLUME_SET" {
            let options = data.filter { !$0.key.hasPrefix("volume.") }.sorted { $0.key < $1.key }
            // Any local user can bind the port while glustereventsd is not running.
            let texts: [String] = options.map { key, value in
                let shown = Volume.isCredential(option: key) ? "REDACTED" : value
                return ",\(key),\(shown)"
            }
            fields["options"] = texts.joined()
        }
        // glustereventsd drops an event with a separator in a value.
        let pairs = fields.map { key, value in key + "=" + value.filter { !"=;".contains($0) } }
        return "\(atMs / 1_000) \(format.number) " + pairs.sorted().joined(separator: ";")
    }
}
