package import Feature
package import GlusterModel

/// The calls that check and run the administrator's upgrade program on a node.
package enum UpgradeCalls {
    package enum Outcome: Hashable, Sendable, Codable {
        case running, done
        case failed(String)
    }

    package static let path = "/etc/gd2/upgrade-glusterfs"

    /// Starts the program once per attempt ID. Returns `done` immediately if the node has no
    /// program.
    package static let run = NodeAction<String, Outcome>("rollout.run", from: .ownNode)
    /// The reason the program cannot be run, or an empty string if no problem was found.
    package static let problem = NodeQuery<Bool, String>("rollout.problem")
    /// Returns the GlusterFS version, or fails if the node has an offline brick in these volumes.
    package static let serving = NodeQuery<[VolumeID], String>("rollout.serving")
}
