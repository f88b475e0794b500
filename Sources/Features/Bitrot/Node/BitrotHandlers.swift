import Feature
import FeatureModel
import GD2Error
import GlusterModel

/// The node's side of ``BitrotCalls``.
enum BitrotHandlers {
    static func all(_ scrubber: Scrubber) -> [NodeHandler] {
        let inspector = CopyInspector()
        return [
            NodeHandler(BitrotCalls.status) { id, node throws(GD2Error) in
                try await scrubber.status(of: node.knownVolume(id), on: node)
            },
            NodeHandler(BitrotCalls.scrubNow) { id, node throws(GD2Error) in
                try await scrubber.scrub(node.knownVolume(id), on: node)
                return true
            },
            NodeHandler(BitrotCalls.corrupted) { query, node throws(GD2Error) in
                let volume = try await node.knownVolume(query.volume)
                var report = try await inspector.corrupted(query, of: volume, on: node)
                report.fault = await scrubber.fault(of: volume, on: node)
                return report
            },
            NodeHandler(BitrotCalls.copies) { query, node throws(GD2Error) in
                try await inspector.copies(query, on: node)
            },
        ]
    }
}
