import ArgumentParser

/// The flags that allow bricks in places where they are refused by default.
struct BrickFlags: ParsableArguments {
    @Flag(help: "Allow directories that were bricks before.")
    var reuseBricks = false

    @Flag(help: "Allow bricks on the root file system.")
    var allowRootDir = false

    @Flag(help: "Allow mount points as bricks.")
    var allowMountAsBrick = false

    @Flag(help: "Create brick directories that don't exist.")
    var createBrickDir = false

    /// By the names of the REST API.
    var names: [String: Bool] {
        [
            "reuse-bricks": reuseBricks, "allow-root-dir": allowRootDir,
            "allow-mount-as-brick": allowMountAsBrick, "create-brick-dir": createBrickDir,
        ].filter(\.value)
    }
}
