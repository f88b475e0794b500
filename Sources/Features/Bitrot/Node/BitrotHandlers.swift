import Feature
import FeatureModel
import GD2Error
import GlusterModel

/// Forwards ``BitrotCalls`` to the scrubber of this node.
enum BitrotHandlers {
    static func all(_ threads: StubThreads) -> [NodeHandler] {
        [
            NodeHandler(BitrotCalls.status) { id, node throws(GD2Error) in
                let volume = try await node.knownVolume(id)
                if BitrotOption.isOn(volume) { try await threads.require(for: volume, on: node) }
                return ScrubReport(try await ask("status", id, node))
            },
            NodeHandler(BitrotCalls.scrubNow) { id, node throws(GD2Error) in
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
