public import Formats
public import GD2Error
public import GlusterModel
public import Placement
public import RESTAPI
public import StoreSchema

/// The part of a feature that every daemon loads. `Features.all` lists the features.
public struct Feature: Sendable {
    /// Also the key of its records in the store (``VolumeCore/storedRecords(_:of:)``).
    public let name: String
    /// Keeps the feature off until the programs on all nodes support it.
    public let gate: FeatureGate?
    public let options: [OwnedOption]
    /// Processes that gd2-brickd runs beside the bricks, with volfiles from gd2-pmap.
    public let daemons: [any ManagedDaemon]

    public init(
        name: String, gate: FeatureGate? = nil, options: [OwnedOption] = [],
        daemons: [any ManagedDaemon] = []
    ) {
        self.name = name
        self.gate = gate
        self.options = options
        self.daemons = daemons
    }
}

/// The part of a feature that runs in gd2-rest.
public struct ControlPart: Sendable {
    public let feature: Feature
    /// Nil if the feature attaches nothing to volumes, nodes or devices.
    public let dependents: (any Dependents)?
    /// Nil if the feature stores no keys, passwords or tokens.
    public let credentials: (any Credentials)?
    public let routes: [FeatureRoute]
    public let admission: (any Admission)?
    public let reconcilers: [ControlReconciler]
    /// The work on a started volume for which the planner chooses nodes.
    public let roles: (@Sendable (Volume) -> [RoleDemand])?
    public let workflows: [Workflow]
    public let checks: [HealthCheck]

    public init(
        _ feature: Feature, dependents: (any Dependents)?, credentials: (any Credentials)?,
        routes: [FeatureRoute] = [], admission: (any Admission)? = nil,
        reconcilers: [ControlReconciler] = [], roles: (@Sendable (Volume) -> [RoleDemand])? = nil,
        workflows: [Workflow] = [], checks: [HealthCheck] = []
    ) {
        self.feature = feature
        self.dependents = dependents
        self.credentials = credentials
        self.routes = routes
        self.admission = admission
        self.reconcilers = reconcilers
        self.roles = roles
        self.workflows = workflows
        self.checks = checks
    }
}

/// The part of a feature that runs in gd2-brickd.
public struct NodePart: Sendable {
    public let steps: [any StepAction]
    /// Queries and actions.
    public let handlers: [NodeHandler]
    /// Work on private mounts of a volume.
    public let mounted: [MountedWork]
    public let reconcilers: [NodeReconciler]
    public let observer: (any VolumeObserver)?
    /// Returns metrics of a started volume with bricks on this node. They get the label `volume`.
    public let measure: (@Sendable (Volume, any NodeTools) async -> [MetricSample])?
    /// Returns metrics that belong to no volume.
    public let measureNode: (@Sendable (any NodeTools) async -> [MetricSample])?
    /// Returns the ports of the feature's servers, which gd2-brickd opens in the firewall.
    public let ports: (@Sendable (any NodeTools) async throws(GD2Error) -> [FirewallPort])?

    public init(
        steps: [any StepAction] = [], handlers: [NodeHandler] = [], mounted: [MountedWork] = [],
        reconcilers: [NodeReconciler] = [], observer: (any VolumeObserver)? = nil,
        measure: (@Sendable (Volume, any NodeTools) async -> [MetricSample])? = nil,
        measureNode: (@Sendable (any NodeTools) async -> [MetricSample])? = nil,
        ports: (@Sendable (any NodeTools) async throws(GD2Error) -> [FirewallPort])? = nil
    ) {
        self.steps = steps
        self.handlers = handlers
        self.mounted = mounted
        self.reconcilers = reconcilers
        self.observer = observer
        self.measure = measure
        self.measureNode = measureNode
        self.ports = ports
    }
}

/// A GlusterFS option that belongs to a feature.
public struct OwnedOption: Hashable, Sendable {
    /// glusterd's name: `features.scrub-freq`.
    public var key: String
    /// The values that `volume set` accepts, ignoring case. If empty, `volume set` rejects the
    /// option and suggests `command`.
    public var values: [String]
    /// The command that sets it, with `NAME` for the volume: `volume bitrot NAME enable`.
    public var command: String
    /// Other names for the key and for values, such as those of GD2.
    public var aliases: [String: String]

    public init(
        _ key: String, values: [String] = [], aliases: [String: String] = [:], command: String
    ) {
        self.aliases = aliases
        self.key = key
        self.values = values
        self.command = command
    }
}

/// A problem that a feature reports to `glustercli doctor`.
public struct FeatureFinding: Hashable, Sendable {
    /// The uppercase code that scripts match: `FILES_CORRUPTED`. Each has a section in
    /// docs/operators/doctor.md.
    public var code: String
    /// Whether something is wrong now, rather than after one more failure.
    public var isError: Bool
    public var volume: VolumeName
    /// A clause that can follow the volume's name and a colon.
    public var why: String
    public var next: String
    /// Assigning a command clears ``fix``, which described the previous command.
    public var command: String {
        didSet { fix = nil }
    }
    public var fix: FixInfo?
    /// The bricks that this problem takes offline. Their findings are listed as its consequences.
    public var bricks: Set<BrickID> = []
    /// True if the problem belongs to no volume. ``volume`` then only orders the findings.
    public var isClusterWide = false
    /// The node whose failure to respond is the only reason for this finding.
    public var node: String?
    /// The problems that the check may have missed.
    public var gap: CheckGap?
    /// False if the finding only carries a ``gap``, and is not shown.
    public var isReported = true

    public init(
        code: String, isError: Bool, volume: VolumeName, why: String, next: String, command: String
    ) {
        self.code = code
        self.isError = isError
        self.volume = volume
        self.why = why
        self.next = next
        self.command = command
    }

    public init(
        code: String, isError: Bool, volume: VolumeName, why: String, next: String, remedy: Remedy
    ) {
        self.init(
            code: code, isError: isError, volume: volume, why: why, next: next,
            command: remedy.command)
        fix = remedy.fix
    }
}

/// An event that a feature emits. Add new events to docs/operators/events.md and to the web page's
/// activity/event-texts.js.
public struct FeatureEvent: Hashable, Sendable {
    /// A GlusterD2-style name: `snapshot.created`.
    public var name: String
    /// GlusterFS's name (eventtypes.h).
    public var gluster: String?
    /// Fields in addition to those of the event's volume or job.
    public var data: [String: String]

    public init(_ name: String, gluster: String?, data: [String: String] = [:]) {
        self.name = name
        self.gluster = gluster
        self.data = data
    }
}
