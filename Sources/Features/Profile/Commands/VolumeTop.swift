import ArgumentParser
package import CLIClient
package import FeatureAPI
package import GD2Error
import RESTAPI

struct VolumeTop: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "top",
        abstract: "Show the busiest files on each brick.",
        discussion: """
            Example:
              glustercli volume top gv0 read list-cnt 10
              glustercli volume top gv0 write-perf bs 65536 count 1000 brick h1:/disk1/b
            Operations:
              open, read, write, opendir, readdir
                        list the files or directories with the most calls
              read-perf, write-perf
                        list the files with the highest throughput, in MB/s; add
                        "bs SIZE count N" to also benchmark each brick's disk with
                        N blocks of SIZE bytes
              clear     reset the counters
            """)
    @OptionGroup var common: CommonOptions
    @Argument(help: "The volume's name.", completion: .volumes) var name: String
    @Argument(
        help: ArgumentHelp(
            "OPERATION [bs BYTES count N] [brick HOST:/PATH] [list-cnt N]", valueName: "arguments"))
    var arguments: [String]

    func run() async throws {
        try await running {
            let top = try TopArguments(arguments)
            try await common.show(top.operation(on: name, names: common.brickNames(of: name)))
        }
    }
}

/// The arguments after the volume's name in `volume top`.
package struct TopArguments {
    /// What is counted, such as `open` or `read-perf`.
    package let kind: String
    private var parameters: [(name: String, value: String)] = []

    /// Parses `gluster` syntax: the operation, then name-value pairs in any order.
    package init(_ arguments: [String]) throws(GD2Error) {
        var rest = arguments[...]
        kind = rest.popFirst()?.lowercased() ?? ""
        guard kind.allSatisfy({ $0.isASCII && ($0.isLetter || $0 == "-") }) else {
            throw GD2Error(.invalid, "unknown top operation \"\(kind)\"")
        }
        while let word = rest.popFirst()?.lowercased() {
            guard ["bs", "count", "brick", "list-cnt"].contains(word), let value = rest.popFirst()
            else {
                throw GD2Error(
                    .invalid,
                    "invalid argument \"\(word)\": expected \"bs\", \"count\", \"brick\" "
                        + "or \"list-cnt\", followed by a value"
                )
            }
            parameters.append((word, value))
        }
    }

    package func request(_ volume: String) throws -> APIRequest<[BrickTopInfo]> {
        try parameters.reduce(API.volumeTop(volume, kind)) { $0.query($1.name, $1.value) }
    }

    package func operation(on volume: String, names: BrickNames = BrickNames()) throws
        -> ReportOperation
    {
        try ReportOperation(reading: request(volume)) { bricks in
            Report(
                bricks, names: bricks.flatMap(\.files).map(\.path),
                table: names.apply(to: bricks, at: \.name).map { $0.text(kind) }.joined())
        }
    }
}

extension BrickTopInfo {
    package func text(_ operation: String) -> String {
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
