import CLIClient
import FeatureAPI
import FeatureCommands
import GD2Error
import RESTAPI

/// What `volume status` shows of one volume.
struct GlusterStatus {
    /// A brick or a daemon.
    struct Process {
        var host: String
        var peerID: String
        /// Nil if the process is offline.
        var pid: Int?
        var brick: BrickStatus?
        var daemon: StatusDaemon?
        var detail: BrickDetail?
    }

    var name: String
    var request: StatusRequest
    var processes: [Process] = []
    var task: RebalanceStatus?

    static let verb = GlusterVerb(
        name: "volume status", usage: StatusRequest.usage,
        summary: "display status of all or specified volume(s)/brick", operation: ("volStatus", nil)
    ) { arguments, cluster in
        // These reports exist only in glustercli, and have no XML.
        if arguments.count == 2, !cluster.call.isXML, let part = StatusPart(argument: arguments[1]),
            part == .sets || part == .connections
        {
            _ = try await cluster.volumes(arguments[0])
            try await part.show(arguments[0], cluster.common)
            return nil
        }
        let request = try StatusRequest(arguments)
        let volumes = try await cluster.volumes(request.volume)
        if volumes.isEmpty, !cluster.call.isXML { throw Nothing("No volumes present") }
        let hosts = try await cluster.hosts()
        var (text, xml) = ("", [XML]())
        for volume in volumes {
            guard volume.state == .started else {
                let problem = "Volume \(volume.name) is not started"
                guard request.volume == nil else { throw Refusal(problem) }
                if !cluster.call.isXML { writeError(problem) }
                text += " \n"
                continue
            }
            if request.volume == nil, request.daemon?.absence(from: volume) != nil { continue }
            var status = GlusterStatus(name: volume.name, request: request)
            try await status.load(volume, hosts, cluster)
            if cluster.call.isXML { xml.append(status.xml) } else { text += status.text }
        }
        return Reply(text: text, xml: [XML("volStatus", [XML("volumes", xml)])])
    }

    private mutating func load(
        _ volume: VolumeInfo, _ hosts: [String: String], _ cluster: GlusterCluster
    ) async throws {
        if let problem = request.daemon?.absence(from: volume) { throw Refusal(problem) }
        if (request.part == nil && request.isWhole) || request.part == .tasks {
            task = try await cluster.activeTask(of: volume)
        }
        guard request.part != .tasks else { return }
        let bricks = try await cluster.get(API.volumeBricksStatus(volume.id))
            .filter { $0.info.type != .thinArbiter }
        if request.daemon == nil { try await addBricks(bricks, of: volume, cluster) }
        if request.daemon != nil || (request.part == nil && request.brick == nil) {
            let peers = Set(bricks.filter { $0.online != nil }.map(\.info.peerID))
            try await addDaemons(of: volume, on: hosts.filter { peers.contains($0.key) }, cluster)
        }
    }

    /// As glusterd does, omits the bricks of unreachable nodes, which may still be running.
    private mutating func addBricks(
        _ bricks: [BrickStatus], of volume: VolumeInfo, _ cluster: GlusterCluster
    ) async throws {
        var indexes = Array(bricks.indices)
        if let place = request.brick {
            indexes = [try await index(of: place, among: bricks.map(\.info), cluster)]
        }
        var details: [BrickDetail] = []
        if let route = request.part?.route {
            details = try await cluster.get(API.brickDetails(volume.id, route))
        }
        for index in indexes {
            let brick = bricks[index]
            guard let isOnline = brick.online else {
                cluster.warn(
                    omitting: "\(brick.info.host):\(brick.info.path)",
                    brick.message ?? "its node is unreachable")
                continue
            }
            processes.append(
                Process(
                    host: brick.info.host, peerID: brick.info.peerID,
                    pid: isOnline ? brick.pid : nil, brick: brick,
                    detail: details.dropFirst(index).first))
        }
    }

    /// Finds a brick by any name of its node.
    private func index(
        of place: String, among bricks: [BrickInfo], _ cluster: GlusterCluster
    ) async throws -> Int {
        if let colon = place.firstRange(of: ":/")?.lowerBound {
            let host = String(place[..<colon])
            let path =
                "/" + place[colon...].split(separator: "/").dropFirst().joined(separator: "/")
            if let index = bricks.firstIndex(where: { $0.host == host && $0.path == path }) {
                return index
            }
            let peer = await cluster.peer(host)?.id
            if let index = bricks.firstIndex(where: { $0.peerID == peer && $0.path == path }) {
                return index
            }
        }
        throw Refusal("No brick \(place) in volume \(name)")
    }

    /// Adds the daemons that should be running on `hosts`, starting with this node.
    private mutating func addDaemons(
        of volume: VolumeInfo, on hosts: [String: String], _ cluster: GlusterCluster
    ) async throws {
        let kinds =
            request.daemon.map { [$0] }
            ?? StatusDaemon.allCases.filter { $0.absence(from: volume) == nil }
        guard !kinds.isEmpty else { return }
        let running = try await cluster.get(API.volumeDaemons(volume.id))
        let byPeer = Dictionary(grouping: running, by: \.peerID)
        var details: [BrickDetail] = []
        if let route = request.part?.route, request.part != .clientList {
            details = try await cluster.get(
                API.brickDetails(volume.id, route).query("daemon", request.daemon?.rawValue))
        }
        let rank = { (host: String) -> String in host == "localhost" ? "" : host }
        for (peer, host) in hosts.sorted(by: { rank($0.value) < rank($1.value) }) {
            let own = byPeer[peer] ?? []
            if let message = own.first?.message {
                cluster.warn(omitting: "the daemons on \(host)", message)
                continue
            }
            for kind in kinds {
                let pid = own.first { $0.kind == kind.rawValue }?.pid
                let detail = details.first { $0.name == peer }
                processes.append(
                    Process(host: host, peerID: peer, pid: pid, daemon: kind, detail: detail))
            }
        }
    }
}

extension GlusterCluster {
    /// Returns the volume's rebalance or brick removal. A stopped removal is no longer a task.
    func activeTask(of volume: VolumeInfo) async throws -> RebalanceStatus? {
        do {
            let task = try await get(
                API.rebalanceStatus(volume.id).query("include-reset", "true"))
            let isStopped = task.state == RebalanceStatus.stopped
            return task.command == "remove-brick" && isStopped ? nil : task
        } catch let error as GD2Error where error.code == .notFound { return nil }
    }

    /// Reports what is missing from the output. With `--xml` it prints nothing, because callers
    /// such as Salt parse standard error together with the document.
    func warn(omitting subject: String, _ reason: String) {
        if !call.isXML { writeError("warning: the output does not include \(subject): \(reason)") }
    }
}
