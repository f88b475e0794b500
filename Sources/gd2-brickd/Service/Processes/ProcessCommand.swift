import Crypto
import Feature
import Formats
import FoundationEssentials
import GlusterModel
import HostSystem
import Processes
import Volgen
import VolumeData

/// Builds the command lines of bricks and daemons (GlusterFS glusterd-utils.c), and recognises them
/// in the process table.
struct ProcessCommand: Sendable {
    let configuration: BrickConfiguration
    let peer: PeerID
    /// ``Peer/glusterdID``
    var glusterdID: PeerID?

    /// The node UUID that xlators use.
    private var node: PeerID { glusterdID ?? peer }
    /// No xlator is named `gd2`. The option only records which node owns the process.
    private var owner: [String] { ["--xlator-option", "gd2.node-uuid=\(peer)"] }
    private var brickOwner: [String] { node == peer ? [] : owner }

    /// `tlsPort`: nil for a brick with one listener.
    func brick(
        _ brick: Brick, of volume: Volume, host: String, port: Int, tlsPort: Int? = nil
    ) -> ProcessSpec {
        let name = volume.head.volfileName
        let id = VolfileID.text(of: brick, in: volume, host: host, hasTLS: tlsPort != nil)
        let server = tlsPort == nil ? "-server" : GraphBuilder.clearServer
        let further = tlsPort.map { ["--xlator-option", "\(name)-server.listen-port=\($0)"] }
        return ProcessSpec(
            unit: "gluster-brick-\(name)-\(brick.index)-\(port)",
            description: "Brick \(brick.path) of volume \(volume.name)",
            executable: configuration.glusterfsd,
            arguments: common(
                volfile: id, socket: socket(key: "brick \(brick.path)"), log: log(of: brick)) + [
                    "--brick-name", brick.path.description,
                    "--xlator-option", "*-posix.glusterd-uuid=\(node)", "--process-name", "brick",
                    "--brick-port", "\(port)",
                    "--xlator-option", "\(name)\(server).listen-port=\(port)",
                ] + (further ?? []) + brickOwner + ["-N"], directories: [brick.path.description])
    }

    func shared(_ place: SharedProcessID, first brick: Brick, volfileID: String) -> ProcessSpec {
        ProcessSpec(
            unit: place.unit, description: "Bricks on port \(place.port)",
            executable: configuration.glusterfsd,
            arguments: common(volfile: volfileID, socket: place.socket, log: log(of: place)) + [
                "--brick-name", brick.path.description, "--xlator-option",
                "*-posix.glusterd-uuid=\(node)", "--process-name", "brick",
                "--brick-port", "\(place.port)", "--xlator-option",
                "*-server.listen-port=\(place.port)", "--brick-mux", "-N",
            ] + brickOwner)
    }

    /// The name excludes the port, or each start would leave another log file.
    func log(of place: SharedProcessID) -> String {
        "\(configuration.logDirectory)/bricks/\(place.group).log"
    }

    func log(of brick: Brick) -> String {
        "\(configuration.logDirectory)/bricks/\(brick.path.dashed).log"
    }

    func daemon(
        _ daemon: any ManagedDaemon, for volumes: [Volume], key: String, attempt: Int,
        port: Int? = nil
    ) -> ProcessSpec {
        let (id, suffix, of): (String, String, String)
        if daemon.scope == .volume, let volume = volumes.first {
            let name = volume.head.volfileName
            (id, suffix, of) = ("\(daemon.kind)/\(name)", "-\(name)", " of volume \(volume.name)")
        } else {
            (id, suffix, of) = ("\(daemon.kind)/", "", "")
        }
        let title = daemon.title.prefix(1).uppercased() + daemon.title.dropFirst()
        let unit = "gluster-\(daemon.kind)\(suffix)-\(attempt)"
        if !daemon.isGlusterFS, let volume = volumes.first {
            var start = DaemonStart(
                file: socket(key: key), attempt: attempt, directories: configuration.directories)
            start.glusterdID = glusterdID
            if let program = daemon.program(for: volume, on: peer, start) {
                return ProcessSpec(
                    unit: unit, description: title + of, executable: program.executable,
                    arguments: program.arguments)
            }
        }
        let log = "\(configuration.logDirectory)/\(daemon.logName)\(suffix).log"
        var arguments = common(volfile: id, socket: socket(key: key), log: log, isTCP: port != nil)
        if let port {
            arguments += [
                "--brick-port", "\(port)", "--xlator-option", "*-server.listen-port=\(port)",
            ]
        }
        arguments += daemon.arguments(for: volumes, on: node) + owner
        arguments += ["--process-name", "gd2-\(daemon.kind)", "-N"]
        var command = [configuration.glusterfs] + arguments
        if daemon is SelfHealDaemon, let volume = volumes.first {
            let marks = FullHealMarks(state: configuration.stateDirectory).prefix(of: volume)
            command = PreloadLibrary.heal.wrapping(command, setting: ["GD2_FULL_HEALS=\(marks)"])
        }
        return ProcessSpec(
            unit: unit, description: title + of, executable: command[0],
            arguments: Array(command.dropFirst()))
    }

    /// The socket path, which is unique to this node and `key` and so identifies the process.
    func socket(key: String) -> String {
        let digest = SHA256.hash(data: Data("\(peer) \(key)".utf8)).prefix(8)
        return "\(configuration.runDirectory)/gd2-\(digest.hexadecimal).socket"
    }

    /// snapd treats its volfile server as a host name (snapview-server-mgmt.c).
    private func common(volfile: String, socket: String, log: String, isTCP: Bool = false)
        -> [String]
    {
        let server =
            isTCP
            ? ["-s", "localhost"]
            : ["-s", configuration.localSocket, "--volfile-server-transport=unix"]
        return server + [
            "--volfile-id", volfile, "-p", socket + ".pid", "-S", socket, "-l", log,
        ]
    }

    /// This node's running bricks and daemons, keyed by socket.
    func running() -> [String: FoundProcess] {
        var found: [String: FoundProcess] = [:]
        for entry in ProcessTable.processes(named: ["glusterfsd", "glusterfs", "python3"]) {
            // Processes of another node may be visible too, from a container or a second node on
            // this machine.
            guard let socket = entry.value(after: "-S") ?? entry.value(after: "-c")
            else { continue }
            let port = entry.value(after: "--brick-port").flatMap { Int($0) } ?? 0
            let ports = entry.arguments.compactMap { word in
                word.firstRange(of: "-server.listen-port=").flatMap { Int(word[$0.upperBound...]) }
            }
            let tlsPort = ports.first { $0 != port } ?? 0
            if !socket.hasPrefix(configuration.runDirectory + "/gd2-") {
                guard let own = link(to: socket, of: entry) else { continue }
                found[own] = FoundProcess(pid: entry.pid, port: port, isGlusterds: true)
            } else if entry.arguments.contains(where: {
                $0.hasSuffix("uuid=\(peer)") || $0 == "\(peer)"
            }) {
                found.merge(
                    parts(
                        of: FoundProcess(pid: entry.pid, port: port, tlsPort: tlsPort), at: socket)
                ) { $1 }
            }
        }
        return found
    }

    /// Each brick of a shared process is keyed by the socket that it would have as its own process.
    private func parts(of process: FoundProcess, at socket: String) -> [String: FoundProcess] {
        guard
            let place = SharedProcessID(
                socket: socket, port: process.port, runDirectory: configuration.runDirectory)
        else { return [socket: process] }
        return GlusterMultiplexer.listed(in: place).reduce(into: [:]) { parts, path in
            var part = process
            part.share = FoundShare(place: place, brick: path)
            parts[self.socket(key: "brick \(path)")] = part
        }
    }

    /// Returns the link created when the brick was taken over from glusterd, or nil if it was not.
    private func link(to socket: String, of entry: ProcessTable.Entry) -> String? {
        guard let brick = entry.value(after: "--brick-name") else { return nil }
        let own = self.socket(key: "brick \(brick)")
        let target = try? FileManager.default.destinationOfSymbolicLink(atPath: own)
        return target == socket ? own : nil
    }
}
