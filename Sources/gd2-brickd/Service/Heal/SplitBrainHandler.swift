import Feature
import Formats
import GD2Error
import GlusterModel
import RESTAPI
import VolumeData

/// Resolves a split brain with glfsheal.
enum SplitBrainHandler {
    static let handler = NodeHandler(HealCalls.splitBrain) { spec, node throws(GD2Error) in
        let volume = try await node.knownVolume(spec.volume)
        return try await run(spec, on: volume, node)
    }

    static func run(
        _ spec: SplitBrainSpec, on volume: Volume, _ node: any NodeTools
    ) async throws(GD2Error) -> SplitBrainInfo {
        let arguments = try await spec.arguments(for: volume, node)
        guard let run = try await node.runClient("glfsheal", arguments, of: volume) else {
            return SplitBrainInfo(isHealed: false)
        }
        guard run.status == 0 else {
            let text = run.transcript
            var lines: [String] = text.nonEmptyLines.map { String($0) }
            if text.contains("No difference in mtime") || text.contains("No bigger file") {
                lines.append(
                    "to choose which copy to keep, run glustercli volume heal \(volume.name) "
                        + "split-brain source-brick HOST:BRICK FILE")
            }
            for index in lines.indices.dropLast() where lines[index].hasSuffix(".") {
                lines[index].removeLast()
            }
            if lines.isEmpty { lines = ["glfsheal failed with status \(run.status)"] }
            throw GD2Error(.conflict, lines.joined(separator: "; "))
        }
        let output = run.output.utf8.prefix(HealLimits.reportBytes)
        return SplitBrainInfo(isHealed: true, output: String(decoding: output, as: UTF8.self))
    }
}

extension SplitBrainSpec {
    /// The command line of glfsheal.
    fileprivate func arguments(for volume: Volume, _ node: any NodeTools) async throws(GD2Error)
        -> [String]
    {
        var arguments = ["\(volume.head.volfileName)", choice.rawValue]
        if let brick = volume.topology.bricks.first(where: { $0.index == self.brick }) {
            guard let host = await node.host(of: brick.peer) else {
                throw GD2Error(
                    .unavailable,
                    "this node has not loaded the source brick's address "
                        + "from the store (etcd) yet; try again"
                )
            }
            guard !host.contains(":") else {
                throw GD2Error(
                    .invalid,
                    "glfsheal does not support bricks with an IPv6 address (\(host)); use "
                        + "the latest-mtime or bigger-file policy instead of source-brick"
                )
            }
            arguments.append("\(host):\(brick.path)")
        }
        return arguments + [file].compactMap(\.self)
    }
}
