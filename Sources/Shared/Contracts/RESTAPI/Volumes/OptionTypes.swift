/// A request to set options. Either all of them are set, or none.
public struct VolOptionReq: Hashable, Sendable, Codable {
    /// The new values, by option name.
    public var options: [String: String]
    /// Ignored. Accepted for compatibility with GlusterD2.
    public var allowAdvancedOptions: Bool?
    /// Ignored. Accepted for compatibility with GlusterD2.
    public var allowExperimentalOptions: Bool?
    /// Ignored. Accepted for compatibility with GlusterD2.
    public var allowDeprecatedOptions: Bool?

    public init(options: [String: String]) { self.options = options }

    enum CodingKeys: String, CodingKey {
        case options
        case allowAdvancedOptions = "allow-advanced-options"
        case allowExperimentalOptions = "allow-experimental-options"
        case allowDeprecatedOptions = "allow-deprecated-options"
    }
}

/// A request to reset options to their defaults.
public struct VolOptionResetReq: Hashable, Sendable, Codable {
    /// Names of the options to reset. Required unless `all` is true.
    public var options: [String]?
    /// Also reset protected volume options, such as `features.shard`.
    public var force: Bool?
    /// Reset all options, and ignore `options`.
    public var all: Bool?

    public init(options: [String]? = nil, force: Bool? = nil, all: Bool? = nil) {
        self.options = options
        self.force = force
        self.all = all
    }
}

/// An option of a volume or of the cluster. The optional fields are present only in
/// `GET /v1/options` and when a single option is requested.
public struct VolumeOptionInfo: Hashable, Sendable, Codable {
    /// Name of the option, as in glusterd.
    public var name: String
    /// The value in effect.
    public var value: String
    /// The value of a cluster option as it was typed, if that differs: `enable` for `on`.
    public var typedValue: String?
    /// True if the option is set explicitly.
    public var modified: Bool
    /// The default value. Empty if there is none.
    public var defaultValue: String
    /// `Basic`, `Advanced`, `Experimental` or `Deprecated`.
    public var optionLevel: String
    /// What the option does, as described by the installed xlator.
    public var description: String?
    /// A human-readable description of the accepted values.
    public var accepts: String?
    /// The accepted values, if they are a fixed set.
    public var choices: [String]?
    /// The op-version that this option requires of nodes and, if it is client-side, of clients.
    public var opVersion: Int?
    /// True if a new value takes effect only when the bricks restart.
    public var needsBrickRestart: Bool?

    public init(
        name: String, value: String, modified: Bool, defaultValue: String, optionLevel: String
    ) {
        self.name = name
        self.value = value
        self.modified = modified
        self.defaultValue = defaultValue
        self.optionLevel = optionLevel
    }

    enum CodingKeys: String, CodingKey {
        case name, value, modified, description
        case typedValue = "typed-value"
        case defaultValue = "default-value"
        case optionLevel = "option-level"
        case accepts, choices
        case opVersion = "op-version"
        case needsBrickRestart = "needs-brick-restart"
    }
}

/// Lists the changed options that take effect only when the bricks restart, separated by commas.
public let brickRestartHeader = "X-Gluster-Needs-Brick-Restart"
/// The store revision that a response is based on.
public let revisionHeader = "Gd2-Revision"
/// Set if a response may be stale: the seconds since the view was last current, or `unknown`.
public let viewAgeHeader = "Gd2-Age-Seconds"
/// Set if a response predates a recovery of the store: the store's current epoch.
public let laterEpochHeader = "Gd2-Later-Epoch"
/// Lists the unreachable nodes that will apply a start or stop when they are back, separated by
/// commas.
public let silentNodesHeader = "Gd2-Silent-Nodes"

/// Lists the unknown fields of a request, separated by commas.
public let ignoredFieldsHeader = "Gd2-Ignored-Fields"

/// An error field with the percentage of a long preparation. Nothing has changed yet, and repeating
/// the request continues the preparation.
public let preparationField = "prepared-percent"

/// A named group of volume options that are set together.
public struct OptionGroupInfo: Hashable, Sendable, Codable {
    /// One option in a group.
    public struct Option: Hashable, Sendable, Codable {
        /// Name of the option.
        public var name: String
        /// The value that the option gets when the group is applied.
        public var onValue: String

        public init(name: String, onValue: String) {
            self.name = name
            self.onValue = onValue
        }

        enum CodingKeys: String, CodingKey {
            case name
            case onValue = "onvalue"
        }
    }

    /// Name of the group.
    public var name: String
    /// The options in the group.
    public var options: [Option]
    /// What the group is for.
    public var description: String?

    public init(name: String, options: [Option], description: String? = nil) {
        self.name = name
        self.options = options
        self.description = description
    }
}
