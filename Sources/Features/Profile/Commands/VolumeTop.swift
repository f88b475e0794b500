public import ArgumentParser
import CLIClient
public import GD2Error
import ProfileAPI
import RESTAPI

public struct VolumeTop: AsyncParsableCommand {
    public static let configuration = CommandConfiguration(
        commandName: "top",
        abstract: "Show the files for which the bricks do most.",
        discussion: """
            Example:
              glustercli volume top gv0 read list-cnt 10
              glustercli volume top gv0 write-perf bs 65536 count 1000 brick h1:/disk1/b
            Operations:
              open, read, write, opendir, readdir   the files and directories with the most calls
              read-perf, write-perf                 the fastest, in megabytes a second; with bs \
            and count, each brick also measures its disk with a file of that size
              clear                                 the bricks count from 0 again
            """)
    @OptionGroup var common: CommonOptions
    @Argument(help: "The volume's name.", completion: .volumes) var name: String
    @Argument(
        help: ArgumentHelp(
            "OPERATION [bs BYTES count N] [brick HOST:/PATH] [list-cnt N]", valueName: "words"))
    var words: [String]

    public init() {}

    public func run() async throws {
        try await running {
            let (operation, query) = try Self.wish(words)
            let path = try RoutePath.volume(name) + "/top/\(operation)" + query
            let bricks = try await common.client.get(path, as: [BrickTopInfo].self)
            let files = bricks.flatMap(\.files).map(\.path)
            try render(bricks, as: common.output, names: files) {
                bricks.map { $0.text(operation) }.joined()
            }
        }
    }

    /// As `gluster` takes them: pairs after the operation, in any order.
    public static func wish(_ words: [String]) throws(GD2Error) -> (
        operation: String, query: String
    ) {
        var rest = words[...]
        let operation = rest.popFirst()?.lowercased() ?? ""
        guard operation.allSatisfy({ $0.isASCII && ($0.isLetter || $0 == "-") }) else {
            throw GD2Error(.invalid, "volume top has no operation \"\(operation)\"")
        }
        var items: [String] = []
        while let word = rest.popFirst()?.lowercased() {
            guard ["bs", "count", "brick", "list-cnt"].contains(word), let value = rest.popFirst()
            else {
                throw GD2Error(
                    .invalid,
                    "after the operation come bs, count, brick or list-cnt, each with a "
                        + "value, and not \"\(word)\"")
            }
            items.append("\(word)=\(RoutePath.escaped(value))")
        }
        return (operation, items.isEmpty ? "" : "?" + items.joined(separator: "&"))
    }
}

extension BrickTopInfo {
    func text(_ operation: String) -> String {
        guard operation != "clear" else {
            return message.map { "Failed to clear stats for brick \(name): \($0)\n" }
                ?? "Cleared stats for brick \(name)\n"
        }
        var lines = ["Brick: \(name)"]
        if let message { lines.append(message) }
        if let open {
            lines.append(
                "Current open fds: \(open.now), Max open fds: \(open.most), Max openfd time: "
                    + open.mostAt)
        }
        if let throughput { lines.append("Throughput \(throughput.fixed) MBps") }
        if !files.isEmpty {
            let isSpeed = operation.hasSuffix("-perf")
            lines += [
                isSpeed ? "MBps\t\tfilename" : "Count\t\tfilename", "=======================",
            ]
            lines += files.map { "\($0.value)\t\t\($0.path.onOneLine)" }
        }
        return lines.map { $0 + "\n" }.joined()
    }
}
