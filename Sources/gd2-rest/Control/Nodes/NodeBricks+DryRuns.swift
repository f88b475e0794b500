import Feature
import GD2Error
import GlusterModel
import StoreMirror
import Transaction

/// Checks the directories of new bricks for a dry run.
extension NodeBricks {
    /// Throws the same error as the real change if a directory cannot become a brick. Returns a
    /// note if some nodes timed out.
    func requireUsable(_ bricks: [PeerID: BrickArguments], _ state: ClusterState) async throws
        -> [String]
    {
        let found = await examine(bricks)
        if let peer = found.refusals.keys.min(), let refusal = found.refusals[peer] {
            throw GD2Error(
                refusal.code, refusal.message,
                fields: [
                    "step": StepName.prepareBricks.rawValue, "peer-id": peer.description,
                    "error": refusal.message,
                ])
        }
        let unasked = found.unasked.map { state.peers[$0]?.name ?? "\($0)" }.sorted()
        guard !unasked.isEmpty else { return [] }
        return [
            "the directories on \(unasked.joined(separator: ", ")) were not checked because "
                + "gd2-brickd timed out during this dry run; "
                + "they will be checked when you make the change"
        ]
    }

    /// Returns a note if the directory could not be examined.
    func requireEmpty(_ brick: Brick, _ state: ClusterState) async throws -> [String] {
        let place = state.place(of: brick)
        switch await directoryState(of: brick) {
        case .missing, .empty: return []
        case .unreadable, nil:
            return [
                "the dry run could not check whether \(place) is empty; the directory will be "
                    + "checked when you make the change"
            ]
        case .populated:
            throw GD2Error(.conflict, "brick \(place) is not empty; use an empty directory")
        }
    }
}
