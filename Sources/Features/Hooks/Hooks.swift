public import Feature

extension Feature {
    /// glusterd's hook scripts, and the files that they and other scripts read.
    public static let hooks = Feature(name: "hooks", observer: HookRunner())
}
