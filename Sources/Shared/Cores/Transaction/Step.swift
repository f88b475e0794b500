public import GlusterModel

/// The name of a step in the journal. It selects the gd2-brickd action that runs the step, so a
/// feature adds a step by defining a new name.
public struct StepName: RawRepresentable, Hashable, Sendable, Codable {
    public let rawValue: String

    public init(rawValue: String) { self.rawValue = rawValue }

    /// Checks directories and sets the volume ID on them. Its undo removes the xattrs, but only
    /// where they hold this volume's ID.
    public static let prepareBricks = StepName(rawValue: "prepare-bricks")
    /// Like `prepareBricks`, for an empty directory that replaces another brick. Its process starts
    /// only after the other bricks of its set have recorded that it is empty.
    public static let prepareReplacement = StepName(rawValue: "prepare-replacement")
    /// Like `prepareReplacement`, at the brick's own path. A directory that still has the brick's
    /// files stays as it is.
    public static let resetBrick = StepName(rawValue: "reset-brick")
    /// Checks that a directory holds a brick that was moved there.
    public static let findBrick = StepName(rawValue: "find-brick")
    /// Grows bricks to the new size of their backing storage. It runs after the commit.
    public static let growBricks = StepName(rawValue: "grow-bricks")
    /// Removes the volume ID so that the directories can be reused, and keeps the files. It is
    /// idempotent, succeeds if a directory is missing, and has no undo. A brick that gd2 created is
    /// moved to the trash.
    public static let removeBricks = StepName(rawValue: "remove-bricks")
    /// Mounts bricks that are about to be reattached, and protects them from being purged.
    public static let attachBricks = StepName(rawValue: "attach-bricks")
}

/// What a transaction does on one node. The node reads it from the journal.
public struct Step: Hashable, Sendable {
    public var name: StepName
    /// The node that runs it.
    public var peer: PeerID
    public var arguments: BrickArguments
    /// Steps of one stage run together, and the stages one after the other, the lowest first.
    public var stage: Int
    /// Whether it runs after the commit. All such steps run together, regardless of their stage,
    /// and are retried until they succeed.
    public var isAfterCommit: Bool
    /// Additional arguments that are specific to the step's action.
    public var input: JSONValue?

    /// A nil `isAfterCommit` selects the default for `name`.
    public init(
        name: StepName, peer: PeerID, arguments: BrickArguments, stage: Int = 0,
        isAfterCommit: Bool? = nil, input: JSONValue? = nil
    ) {
        self.name = name
        self.peer = peer
        self.arguments = arguments
        self.stage = stage
        self.isAfterCommit = isAfterCommit ?? Self.isUsuallyAfterCommit(name)
        self.input = input
    }

    /// The default for journals from the first version, which omit the field.
    private static func isUsuallyAfterCommit(_ name: StepName) -> Bool { name == .removeBricks }
}

extension Step: Codable {
    private enum Key: String, CodingKey {
        case name = "action"
        case peer, arguments, stage, isAfterCommit, input
    }

    public init(from decoder: any Decoder) throws {
        let container = try decoder.container(keyedBy: Key.self)
        self.init(
            name: try container.decode(StepName.self, forKey: .name),
            peer: try container.decode(PeerID.self, forKey: .peer),
            arguments: try container.decode(BrickArguments.self, forKey: .arguments),
            stage: try container.decodeIfPresent(Int.self, forKey: .stage) ?? 0,
            isAfterCommit: try container.decodeIfPresent(Bool.self, forKey: .isAfterCommit),
            input: try container.decodeIfPresent(JSONValue.self, forKey: .input))
    }

    /// Omits default values, so that steps encode as they did in the first version.
    public func encode(to encoder: any Encoder) throws {
        var container = encoder.container(keyedBy: Key.self)
        try container.encode(name, forKey: .name)
        try container.encode(peer, forKey: .peer)
        try container.encode(arguments, forKey: .arguments)
        if stage != 0 { try container.encode(stage, forKey: .stage) }
        if isAfterCommit != Self.isUsuallyAfterCommit(name) {
            try container.encode(isAfterCommit, forKey: .isAfterCommit)
        }
        try container.encodeIfPresent(input, forKey: .input)
    }
}

/// The volume and bricks that a step is about.
public struct BrickArguments: Hashable, Sendable, Codable {
    public var volume: VolumeID
    public var name: VolumeName
    /// The bricks on the step's peer only.
    public var bricks: [Brick]
    public var flags: BrickFlags

    public init(volume: VolumeID, name: VolumeName, bricks: [Brick], flags: BrickFlags) {
        self.volume = volume
        self.name = name
        self.bricks = bricks
        self.flags = flags
    }
}

/// Which checks of a brick's directory to skip (GD2's `flags` and `force`).
public struct BrickFlags: Hashable, Sendable, Codable {
    public var reuseBricks: Bool
    public var allowRootDirectory: Bool
    public var allowMountAsBrick: Bool
    public var createBrickDirectory: Bool
    /// All of the above.
    public var force: Bool

    public init(
        reuseBricks: Bool = false, allowRootDirectory: Bool = false,
        allowMountAsBrick: Bool = false, createBrickDirectory: Bool = false, force: Bool = false
    ) {
        self.reuseBricks = reuseBricks
        self.allowRootDirectory = allowRootDirectory
        self.allowMountAsBrick = allowMountAsBrick
        self.createBrickDirectory = createBrickDirectory
        self.force = force
    }

    enum CodingKeys: String, CodingKey {
        case force
        case reuseBricks = "reuse-bricks"
        case allowRootDirectory = "allow-root-dir"
        case allowMountAsBrick = "allow-mount-as-brick"
        case createBrickDirectory = "create-brick-dir"
    }
}
