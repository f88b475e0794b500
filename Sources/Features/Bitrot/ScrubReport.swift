import BitrotAPI
import Feature
import GD2Error
import GlusterModel
import NIOCore

/// What the scrubber of one node says of a volume.
struct ScrubReport: Hashable, Sendable, Codable {
    var isRunning = false
    var scrubbedFiles = 0
    var unsignedFiles = 0
    /// As the scrubber writes it, in the node's time zone; empty before its first run has ended.
    var lastTime = ""
    var lastSeconds = 0
    /// The first of them.
    var corrupted: [CorruptedObject] = []
    var corruptedCount = 0
}

extension CorruptedObject {
    /// From a line of the scrubber: `GFID ==> BRICK: /b1\n path: /dir/file` (bit-rot-scrub.c,
    /// br_get_bad_objects_list).
    init(_ line: String) {
        let (gfid, rest) = Self.split(line, at: " ==> BRICK: ")
        let (brick, path) = Self.split(rest, at: "\n path: ")
        // printf's word for a missing text.
        self.init(gfid: gfid, brick: brick, path: path == "(null)" ? "" : path)
    }

    /// As the scrubber words it.
    var text: String { "\(gfid) ==> BRICK: \(brick)\n path: \(path)" }

    private static func split(_ text: String, at separator: String) -> (String, String) {
        guard let range = text.firstRange(of: separator) else { return (text, "") }
        return (String(text[..<range.lowerBound]), String(text[range.upperBound...]))
    }
}

extension ScrubReport {
    /// From the answer of `GLUSTERD_NODE_BITROT` (bit-rot.c, br_scrubber_status_get).
    init(_ answer: [String: String]) {
        let number = { (key: String) in max(0, answer[key].flatMap { Int($0) } ?? 0) }
        isRunning = number("scrub-running") != 0
        scrubbedFiles = number("scrubbed-files")
        unsignedFiles = number("unsigned-files")
        lastTime = answer["last-scrub-time"] ?? ""
        lastSeconds = number("scrub-duration")
        corruptedCount = number("total-count")
        corrupted = (0..<min(corruptedCount, Limits.corruptedObjects)).compactMap { index in
            answer["quarantine-\(index)"].map(CorruptedObject.init)
        }
    }
}

/// What gd2-rest asks the nodes of a volume.
enum BitrotQuestion {
    static let status = NodeQuery<VolumeID, ScrubReport>("bitrot.scrub-status")
    static let scrubNow = NodeAction<VolumeID, Bool>("bitrot.scrub-now")

    static func handlers(_ threads: StubThreads) -> [NodeHandler] {
        [
            NodeHandler(status) { id, node throws(GD2Error) in
                let volume = try await node.knownVolume(id)
                if BitrotOption.isOn(volume) { try await threads.require(for: volume, on: node) }
                return ScrubReport(try await ask("status", id, node))
            },
            NodeHandler(scrubNow) { id, node throws(GD2Error) in
                _ = try await ask("ondemand", id, node)
                return true
            },
        ]
    }

    /// `GLUSTERD_NODE_BITROT`.
    private static let nodeBitrot: UInt32 = 11

    private static func ask(
        _ value: String, _ id: VolumeID, _ node: any NodeTools
    ) async throws(GD2Error) -> [String: String] {
        let volume = try await node.knownVolume(id)
        return try await node.callDaemon(
            BitrotDaemon.scrubber.kind, of: volume, operation: nodeBitrot,
            name: volume.head.volfileName.description, input: ["scrub-value": value])
    }
}

enum Limits {
    /// Corrupted objects of one node and volume that are reported.
    static let corruptedObjects = 1_000
    /// Between two looks for overdue scrubs.
    static let scheduleEvery = Duration.seconds(300)
    /// A brick may have millions of files.
    static let diskWait = TimeAmount.seconds(30)
}
