import Feature

extension NodePart {
    static let hooks = NodePart(observer: HookRunner())
}
