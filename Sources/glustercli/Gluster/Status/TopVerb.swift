import CLIClient
import FeatureAPI
import FeatureCommands
import FoundationEssentials
import GD2Error
import RESTAPI

extension GlusterVerb {
    static let topVerbs: [GlusterVerb] = [
        GlusterVerb(
            name: "volume top", usage: GlusterTop.usage, summary: "volume top operations", least: 2,
            failsUnderXML: true
        ) { arguments, cluster in
            let top = try GlusterTop.parse(Array(arguments.dropFirst()))
            do { return try await GlusterTop.run(top, on: arguments[0], cluster) } catch {
                let message = GlusterTop.message(of: error)
                throw Refusal(message, line: "\(message)\nvolume top unsuccessful")
            }
        }
    ]
}

/// `volume top`, as in GlusterFS's cli/src/cli-cmd-parser.c (`cli_cmd_volume_top_parse`) and
/// cli-rpc-ops.c (`gf_cli_top_volume_cbk`).
enum GlusterTop {
    static let usage =
        "<VOLNAME> {open|read|write|opendir|readdir|clear} [nfs|brick <brick>] "
        + "[list-cnt <value>] | {read-perf|write-perf} [bs <size> count <count>] "
        + "[brick <brick>] [list-cnt <value>]"

    /// In the order of `gf1_cli_top_op` (rpc/xdr/src/cli1-xdr.x).
    private static let kinds = [
        "clear", "open", "read", "write", "opendir", "readdir", "read-perf", "write-perf",
    ]

    static func parse(_ arguments: [String]) throws -> TopArguments {
        guard let kind = GlusterVerb.match(arguments.first ?? "", Set(kinds)) else {
            throw SyntaxRefusal()
        }
        var rest = arguments.dropFirst()
        // A glusterd that was built without Gluster NFS also ignores `nfs`.
        if rest.first == "nfs" { rest = rest.dropFirst() }
        let keys = ["brick", "list-cnt"] + (kind.hasSuffix("-perf") ? ["bs", "count"] : [])
        var values: [String: String] = [:]
        while let key = rest.popFirst() {
            guard keys.contains(key), let value = rest.popFirst() else { throw SyntaxRefusal() }
            if let problem = problem(with: value, of: key) { throw SyntaxRefusal(problem) }
            values[key] = value
        }
        guard (values["bs"] == nil) == (values["count"] == nil) else {
            throw SyntaxRefusal("Need to give both 'bs' and 'count'")
        }
        return try TopArguments([kind] + values.flatMap { [$0.key, $0.value] })
    }

    private static func problem(with value: String, of key: String) -> String? {
        let number = Int(value) ?? -1
        switch key {
        case "brick":
            return value.dropFirst().contains(":/")
                ? nil : "wrong brick type: \(value), use <HOSTNAME>:<export-dir-abs-path>"
        case "list-cnt":
            return (0...100).contains(number) ? nil : "list-cnt should be between 0 to 100"
        default:
            let name = key == "bs" ? "block size" : key
            return number > 0 ? nil : "\(name) should be an integer greater than zero"
        }
    }

    fileprivate static func message(of error: any Error) -> String {
        (error as? Refusal)?.message ?? (error as? GD2Error)?.message ?? "\(error)"
    }

    fileprivate static func run(
        _ top: TopArguments, on name: String, _ cluster: GlusterCluster
    ) async throws -> Reply {
        let volume = try await cluster.volume(name)
        guard volume.state == .started else {
            throw Refusal("Volume \(volume.name) is not started.")
        }
        let all = try await cluster.get(top.request(volume.id))
        let bricks = all.filter { $0.message == nil }
        if bricks.isEmpty, let message = all.first?.message { throw Refusal(message) }
        for brick in all {
            if let message = brick.message { cluster.warn(omitting: brick.name, message) }
        }
        let number = kinds.firstIndex(of: top.kind) ?? 0
        let start = [XML("brickCount", bricks.count), XML("topOp", number)]
        return Reply(
            text: bricks.map { $0.glusterText(top.kind) }.joined(),
            xml: [XML("volTop", start + bricks.map(\.glusterXML))])
    }

    fileprivate static func decimal(_ value: Double, digits: Int) -> String {
        guard value >= 0, value < 1e12 else { return "\(value)" }
        let scale = (0..<digits).reduce(1) { power, _ in power * 10 }
        let scaled = Int((value * Double(scale)).rounded())
        return "\(scaled / scale).\(String(scale + scaled % scale).dropFirst())"
    }
}

extension BrickTopInfo {
    func glusterText(_ kind: String) -> String {
        guard kind.hasSuffix("-perf") else { return text(kind) }
        var lines = ["Brick: \(name)"]
        if let throughput {
            let speed = GlusterTop.decimal(throughput, digits: 2)
            let seconds = GlusterTop.decimal((microseconds ?? 0) / 1e6, digits: 4)
            lines.append("Throughput \(speed) MBps time \(seconds) secs")
        }
        var rows =
            files.isEmpty ? [] : [["MBps", "Filename", "Time"], ["====", "========", "===="]]
        for file in files {
            let path = file.path.onOneLine
            let shown = path.count < 47 ? path : "...\(path.suffix(44))"
            rows.append(["\(file.value)", shown, "\(file.time) +0000.\(file.microseconds ?? 0)"])
        }
        lines += rows.map { "\($0[0].alignedRight(4)) \($0[1].padded(47)) \($0[2].padded(26))" }
        return lines.map { $0 + "\n" }.joined()
    }

    fileprivate var glusterXML: XML {
        var children = [XML("name", name), XML("members", files.count)]
        if let open {
            children += [
                XML("currentOpen", open.now), XML("maxOpen", open.most),
                XML("maxOpenTime", open.mostAt),
            ]
        }
        if let throughput {
            children.append(XML("throughput", GlusterTop.decimal(throughput, digits: 6)))
            children.append(XML("timeTaken", GlusterTop.decimal(microseconds ?? 0, digits: 6)))
        }
        return XML("brick", children + files.map(\.glusterXML))
    }
}

extension TopFile {
    /// In UTC, as `YYYY-MM-DD hh:mm:ss`.
    fileprivate var time: String {
        let text = Date(timeIntervalSince1970: Double(seconds ?? 0)).ISO8601Format()
        return String(text.dropLast()).replacing("T", with: " ")
    }

    fileprivate var glusterXML: XML {
        var children = [XML("filename", path), XML("count", value)]
        if seconds != nil {
            let fraction = "000000\(microseconds ?? 0)".suffix(6)
            children.append(XML("time", "\(time).\(fraction) +0000"))
        }
        return XML("file", children)
    }
}
