import Feature

extension NodePart {
    static let rollout = NodePart(handlers: UpgradeProgram.handlers)
}
