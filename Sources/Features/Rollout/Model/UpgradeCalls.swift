package import Feature
package import GlusterModel

/// The calls that check and run the administrator's upgrade program on a node.
package enum UpgradeCalls {
    package enum Outcome: Hashable, Sendable, Codable {
        case running, done
        case failed(String)
    }

    package static let path = "/etc/gd2/upgrade-glusterfs"

    /// Starts the program once for the attempt of that name. A node without it is done at once.
    package static let run = NodeAction<String, Outcome>("rollout.run", from: .ownNode)
    /// The reason the program cannot be run, or an empty string if no problem was found.
    package static let problem = NodeQuery<Bool, String>("rollout.problem")
    /// The version of GlusterFS, if the node's bricks of these volumes are online.
    package static let serving = NodeQuery<[VolumeID], String>("rollout.serving")
}
