import FeatureAPI
import FeatureModel
import GlusterModel

extension ScrubStatus {
    init(_ volume: Volume) {
        let option = { (key: String, preset: String) in volume.options[key] ?? preset }
        let isPaused = volume.options[BitrotOption.scrub] == BitrotOption.paused
        let name = volume.head.volfileName
        self.init(
            volume: volume.name.description, state: isPaused ? "Paused" : "Active",
            throttle: option(BitrotOption.throttle, "lazy"),
            frequency: option(BitrotOption.frequency, "biweekly"),
            signerLog: "/var/log/glusterfs/\(BitrotDaemon.signer.logName)-\(name).log",
            scrubberLog: "/var/log/glusterfs/\(BitrotDaemon.scrubber.logName)-\(name).log")
    }

    mutating func add(_ report: ScrubReport, of peer: PeerID, named name: String) {
        var node = Node(id: peer.description, name: name)
        node.running = report.isRunning ? "1" : "0"
        node.scrubbedFiles = "\(report.scrubbedFiles)"
        node.skippedFiles = "\(report.unsignedFiles)"
        node.lastTime = report.lastTime
        node.lastSeconds = "\(report.lastSeconds)"
        node.errorCount = "\(report.corruptedCount)"
        node.objects = report.corrupted.map(\.text)
        node.corrupted = report.corrupted
        nodes.append(node)
    }

    /// Call this after adding all nodes.
    mutating func complete() {
        state += nodes.contains { $0.running == "1" } ? " (In Progress)" : " (Idle)"
        nodes.sort { ($0.name, $0.node) < ($1.name, $1.node) }
        missing.sort { $0.name < $1.name }
    }
}

extension CorruptedObject {
    /// The scrubber's text format.
    fileprivate var text: String { "\(gfid) ==> BRICK: \(brick)\n path: \(path)" }
}
