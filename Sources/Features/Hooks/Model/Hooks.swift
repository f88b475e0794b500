package import Feature

extension Feature {
    /// glusterd's hook scripts, and the files that they and other scripts read.
    package static let hooks = Feature(name: "hooks")
}
