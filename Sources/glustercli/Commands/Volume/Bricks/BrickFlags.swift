import ArgumentParser

/// The flags that allow bricks in places where they are refused by default.
struct BrickFlags: ParsableArguments {
    @Flag(help: "Allow directories that were previously used as bricks.")
    var reuseBricks = false

    @Flag(help: "Allow bricks on the root file system.")
    var allowRootDir = false

    @Flag(help: "Allow mount points as bricks.")
    var allowMountAsBrick = false

    @Flag(help: "Create brick directories that don't exist.")
    var createBrickDir = false

    /// The flags that are set, keyed by their REST API names.
    var names: [String: Bool] {
        [
            "reuse-bricks": reuseBricks, "allow-root-dir": allowRootDir,
            "allow-mount-as-brick": allowMountAsBrick, "create-brick-dir": createBrickDir,
        ].filter(\.value)
    }
}
