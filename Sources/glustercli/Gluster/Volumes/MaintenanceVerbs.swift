import CLIClient
import FeatureAPI
import GD2Error
import RESTAPI

extension GlusterVerb {
    static let maintenanceVerbs = [
        // Nodes follow the store continuously, so a sync only confirms that this node is current.
        GlusterVerb(
            name: "volume sync", usage: "<HOSTNAME> [all|<VOLNAME>]",
            summary: "confirm that this node has the current volume configuration", least: 1,
            most: 2, title: "volume sync", namesVolume: false, operation: ("volSync", nil),
            outputsErrorLine: true
        ) { arguments, cluster in
            try await cluster.requireSyncSource(arguments[0])
            let response = try await cluster.common.client.send(API.getPeers(), key: nil)
            guard response.headers[viewAgeHeader.lowercased()] == nil else {
                throw Refusal(
                    "this node cannot reach the configuration store (etcd); run glustercli doctor")
            }
            if arguments.count == 2, arguments[1] != "all" {
                _ = try await cluster.volume(arguments[1])
            }
            return Reply(
                text: "volume sync: success\n", operation: "volSync", "volume sync: success")
        },
        GlusterVerb(
            name: "volume log", usage: "<VOLNAME> rotate [BRICK]",
            summary: "start a new log file for one or all bricks", least: 2, most: 3,
            title: "volume log-rotate", namesVolume: false, operation: ("volLogRotate", nil)
        ) { arguments, cluster in
            guard arguments[1] == "rotate" else { throw SyntaxRefusal() }
            let volume = try await cluster.volume(arguments[0])
            guard volume.state == .started else {
                throw Refusal("Volume \(volume.name) needs to be started before log rotate.")
            }
            var body = LogRotateReq()
            if arguments.count == 3 {
                body.brickID = try await cluster.brickID(arguments[2], in: volume)
            }
            let request = try API.volumeLogRotate(volume.name, body: body)
            let logs = try await cluster.common.change(request).value
            let failures = logs.compactMap(\.message)
            guard failures.count < logs.count else {
                throw Refusal(failures.joined(separator: "; "))
            }
            for failure in failures { writeError("warning: \(failure)") }
            return Reply(
                text: "volume log-rotate: success\n", operation: "volLogRotate",
                "log rotate successful")
        },
    ]
}

extension GlusterCluster {
    /// Makes glusterd's checks (GlusterFS glusterd-op-sm.c, glusterd_op_stage_sync_volume).
    fileprivate func requireSyncSource(_ host: String) async throws {
        var source: PeerInfo?
        if !["localhost", "127.0.0.1", "::1"].contains(host) {
            do { source = try await get(API.getPeer(host)) } catch let error
                as GD2Error where error.code == .notFound
            { throw Refusal("\(host), is not a friend") }
        }
        guard let source, source.isSelf != true else {
            throw Refusal("sync from localhost not allowed")
        }
        guard source.online else { throw Refusal("\(host), is not connected at the moment") }
    }

    fileprivate func brickID(_ word: String, in volume: VolumeInfo) async throws -> String {
        let spec = try BrickSpec(validating: word)
        let peerID = await peer(spec.host)?.id
        let brick = volume.subvols.flatMap(\.bricks).first { brick in
            brick.path == "\(spec.path)" && (brick.host == spec.host || brick.peerID == peerID)
        }
        guard let brick else { throw Refusal("Incorrect brick \(word) for volume \(volume.name)") }
        return brick.id
    }
}
