import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI

/// GD2's statedump route.
enum StatedumpRoute {
    /// The sections that GlusterFS supports (libglusterfs/src/statedump.c,
    /// gf_proc_dump_parse_set_option).
    static let options = [
        "all", "mem", "iobuf", "callpool", "priv", "fd", "inode", "history", "inodectx", "fdctx",
    ]

    static let route = API.volumeStatedump.change(
        plan: { body, call, core in
            let (volume, _) = try await spec(body, call, core)
            return DryRunInfo(changes: [
                PendingChange(
                    .create, "volume/\(volume.name)",
                    "the processes of volume \(volume.name) would write statedumps to "
                        + StatedumpCalls.directory)
            ])
        },
        answer: { body, call, core in
            let (volume, spec) = try await spec(body, call, core)
            var clients: [StatedumpInfo] = []
            if let client = body.namedClient {
                clients = [try await dump(client, of: volume, core)]
                guard body.bricks == true || body.quotad == true else { return clients }
            }
            let answers = await core.perform(
                StatedumpCalls.processes, spec, on: Set(volume.topology.bricks.map(\.peer)))
            return clients
                + answers.flatMap { peer, answer in
                    let node = core.peerName(peer)
                    do throws(GD2Error) {
                        return try answer.get().map { info in
                            var info = info
                            info.node = node
                            return info
                        }
                    } catch {
                        return [StatedumpInfo(node: node, process: "-", message: error.message)]
                    }
                }.sorted { ($0.node, $0.process) < ($1.node, $1.process) }
        })

    private static func dump(
        _ client: VolStatedumpReq.Client, of volume: Volume, _ core: any VolumeCore
    )
        async throws -> StatedumpInfo
    {
        let answers = try await core.perform(
            StatedumpCalls.client, ClientDump(volume: volume.id, client: client),
            on: core.allPeers())
        guard answers.values.contains(where: { (try? $0.get()) == true }) else {
            throw GD2Error(
                .notFound,
                "volume \(volume.name) has no client at \(client.host); use an address listed by "
                    + "glustercli volume status \(volume.name) connections"
            )
        }
        return StatedumpInfo(
            node: client.host, process: "\(client.pid)",
            message:
                "statedump requested; this works only for libgfapi clients. For a FUSE mount, "
                + "run kill -USR1 \(client.pid) on the client. The dump is written to "
                + "\(StatedumpCalls.directory) on the client")
    }

    static func spec(
        _ body: VolStatedumpReq, _ call: RouteCall, _ core: any VolumeCore
    ) async throws(GD2Error) -> (Volume, StatedumpSpec) {
        let volume = try await core.startedVolume(call.volume)
        if let client = body.namedClient, !(1...Int(Int32.max)).contains(client.pid) {
            throw GD2Error(.invalid, "invalid process ID \(client.pid)")
        }
        let isQuotad = body.quotad == true
        guard !isQuotad || volume.options["features.quota"] == "on" else {
            throw GD2Error(
                .invalid,
                "cannot take a statedump of the quota daemon: "
                    + "quota is not enabled on volume \(volume.name)")
        }
        guard body.bricks == true || isQuotad || body.options != nil || body.namedClient != nil
        else {
            throw GD2Error(.invalid, "nothing to dump; set \"bricks\" to true in the request")
        }
        let arguments = (body.options ?? []).map { $0.lowercased() }
        if let unknown = arguments.first(where: { !options.contains($0) }) {
            throw GD2Error(
                .invalid,
                "unknown statedump section \"\(unknown)\": expected one of "
                    + "\(options.joined(separator: ", "))"
            )
        }
        return (
            volume,
            StatedumpSpec(
                volume: volume.id, options: arguments,
                daemon: isQuotad && body.bricks != true ? "quotad" : nil)
        )
    }
}

extension VolStatedumpReq {
    /// GD2's client always sends this field, and leaves it empty to mean no client.
    fileprivate var namedClient: Client? {
        client.flatMap { $0.host.isEmpty && $0.pid == 0 ? nil : $0 }
    }
}
