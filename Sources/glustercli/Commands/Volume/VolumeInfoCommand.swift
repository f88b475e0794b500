import ArgumentParser
import CLIClient
import RESTAPI

struct VolumeInfoCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "show", abstract: "Show the layout, bricks and options of a volume.",
        discussion: "Example: glustercli volume show gv0")
    @OptionGroup var common: CommonOptions
    @OptionGroup var watch: WatchOption
    @Argument(help: "The volume's name, or all.", completion: .volumes) var name = "all"

    func run() async throws {
        try await watch.running(common) {
            let volumes = try await common.volumes(named: name)
            try render(volumes, as: common.output, names: volumes.map(\.name)) {
                volumes.map(Self.text).joined(separator: "\n")
            }
        }
    }

    /// With glusterd's wording, because scripts parse it.
    static func text(_ volume: VolumeInfo) -> String {
        var lines = [
            "Volume Name: \(volume.name)", "Type: \(volume.type.rawValue)",
            "Volume ID: \(volume.id)", "Status: \(volume.state.rawValue)",
            "Number of Bricks: \(volume.layoutText)", "Transport-type: \(volume.transport)",
        ]
        if let capacity = volume.capacity { lines.append("Capacity: \(bytes(capacity))") }
        lines.append("Bricks:")
        let bricks = volume.subvols.flatMap(\.bricks)
        for (index, brick) in bricks.enumerated() {
            let kind = brick.type == .arbiter ? " (arbiter)" : ""
            lines.append("Brick\(index + 1): \(brick.shownHost):\(brick.path)\(kind)")
        }
        if let arbiter = volume.thinArbiter {
            let whose = arbiter.peerID == nil ? " (outside this cluster)" : ""
            let host = arbiter.nodeName ?? arbiter.host
            lines.append("Thin-arbiter-path: \(host):\(arbiter.path)\(whose)")
        }
        if !volume.options.isEmpty {
            lines.append("Options Reconfigured:")
            lines += volume.options.sorted { $0.key < $1.key }.map { "\($0.key): \($0.value)" }
        }
        return lines.map { $0 + "\n" }.joined()
    }
}
