package import Feature
package import GlusterModel

package enum ProfileCalls {
    /// Calls the debug/io-stats xlator of the node's bricks. Some requests reset counters or write
    /// to the bricks, so the call is an action and its routes require the operator role.
    package static let ioStats = NodeAction<IOStatsRequest, [IOStatsAnswer]>("profile.ask")
}

package struct IOStatsRequest: Codable, Sendable {
    package var volume: VolumeID
    /// The index of one brick, or nil for all bricks on the node.
    package var brick: Int?
    package var input: [String: String]

    package init(volume: VolumeID, brick: Int?, input: [String: String]) {
        self.volume = volume
        self.brick = brick
        self.input = input
    }
}

package struct IOStatsAnswer: Codable, Sendable {
    package var brick: Int
    package var values: [String: String]?
    /// Why `values` is nil.
    package var message: String?

    package init(brick: Int, values: [String: String]? = nil, message: String? = nil) {
        self.brick = brick
        self.values = values
        self.message = message
    }
}
