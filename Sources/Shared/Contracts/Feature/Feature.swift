public import Formats
public import GD2Error
public import GlusterModel
public import Placement
public import StoreSchema

/// What one folder of `Sources/Features` brings to the programs. Every part but the name is
/// optional. `Features.all` is the one list of features.
public struct Feature: Sendable {
    /// Also its place in the store (``VolumeCore/storedRecords(_:of:)``).
    public let name: String
    /// Keeps the feature off until every node's programs know it.
    public var gate: FeatureGate?
    /// Options that are its own, with their rules.
    public var options: [OwnedOption]
    /// Processes that gd2-brickd runs beside the bricks, and gd2-pmap serves.
    public var daemons: [any ManagedDaemon]
    /// Background tasks of gd2-brickd.
    public var nodeReconcilers: [NodeReconciler]
    /// What it does on each node when volumes change.
    public var observer: (any VolumeObserver)?
    /// Background tasks of gd2-rest.
    public var reconcilers: [ControlReconciler]
    /// The work on a started volume for which the planner chooses nodes.
    public var roles: (@Sendable (Volume) -> [RoleDemand])?
    /// Steps of transactions that gd2-brickd runs.
    public var steps: [any StepAction]
    /// What makes bricks for volumes that are asked for by size. Only one feature has it.
    public var storage: (any BrickStorage)?
    /// Queries and actions that gd2-brickd handles.
    public var handlers: [NodeHandler]
    /// What gd2-brickd does on mounts of its own.
    public var mounted: [MountedWork]
    /// Routes of gd2-rest.
    public var routes: [FeatureRoute]
    /// What `glustercli doctor` has to say about it.
    public var examine: (@Sendable (any VolumeCore) async -> [FeatureFinding])?
    /// Its metrics of a started volume that has bricks on this node; they get the label `volume`.
    public var measure: (@Sendable (Volume, any NodeTools) async -> [MetricSample])?
    /// What it could do for a volume that is still to be made, in sentences for its dry run.
    public var describe: (@Sendable (Volume, any VolumeCore) async -> [String])?
    public var admission: (any Admission)?
    /// The options that must stay on for a volume, each with the reason as a clause.
    public var requiredOptions: (@Sendable (Volume) -> [String: String])?

    /// Converts its part of a volume of glusterd, and returns the work that stores the result.
    /// `import check` runs only the conversion. Both may be repeated.
    public var inherit: Inheritance?

    /// What its jobs mean when they are done, by their operations.
    public var events: [String: FeatureEvent]
    /// What a change of its ``VolumeTask``, which has the feature's name, means.
    public var taskEvents: TaskEvents?

    /// With this, each of its tasks is a job until it is done. The task's id is the job's.
    public var taskProgress: Progress?
    public var workflow: Workflow?

    public typealias Inheritance =
        @Sendable (GlusterdLegacy, Volume) throws(GD2Error) -> Import
    public typealias Import = @Sendable (RouteCall, any VolumeCore) async throws(GD2Error) -> Void
    public typealias Progress = @Sendable (Volume, VolumeTask, any VolumeCore) async -> TaskProgress
    public typealias TaskEvents =
        @Sendable (_ old: VolumeTask?, _ new: VolumeTask?) -> [FeatureEvent]

    public init(
        name: String, gate: FeatureGate? = nil, options: [OwnedOption] = [],
        daemons: [any ManagedDaemon] = [], nodeReconcilers: [NodeReconciler] = [],
        observer: (any VolumeObserver)? = nil, reconcilers: [ControlReconciler] = [],
        roles: (@Sendable (Volume) -> [RoleDemand])? = nil, steps: [any StepAction] = [],
        storage: (any BrickStorage)? = nil,
        handlers: [NodeHandler] = [], mounted: [MountedWork] = [], routes: [FeatureRoute] = [],
        events: [String: FeatureEvent] = [:], taskEvents: TaskEvents? = nil,
        taskProgress: Progress? = nil, workflow: Workflow? = nil,
        examine: (@Sendable (any VolumeCore) async -> [FeatureFinding])? = nil,
        measure: (@Sendable (Volume, any NodeTools) async -> [MetricSample])? = nil,
        describe: (@Sendable (Volume, any VolumeCore) async -> [String])? = nil,
        admission: (any Admission)? = nil,
        requiredOptions: (@Sendable (Volume) -> [String: String])? = nil,
        inherit: Inheritance? = nil
    ) {
        self.name = name
        self.gate = gate
        self.options = options
        self.daemons = daemons
        self.nodeReconcilers = nodeReconcilers
        self.observer = observer
        self.reconcilers = reconcilers
        self.roles = roles
        self.steps = steps
        self.storage = storage
        self.handlers = handlers
        self.mounted = mounted
        self.routes = routes
        self.events = events
        self.taskEvents = taskEvents
        self.taskProgress = taskProgress
        self.workflow = workflow
        self.examine = examine
        self.measure = measure
        self.describe = describe
        self.admission = admission
        self.requiredOptions = requiredOptions
        self.inherit = inherit
    }
}

/// An option of GlusterFS that belongs to a feature.
public struct OwnedOption: Hashable, Sendable {
    /// glusterd's name: `features.scrub-freq`.
    public var key: String
    /// What `volume set` takes, in any letter case; empty: it refuses the option and names
    /// `command`.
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

/// Something about a feature that is not as it should be.
public struct FeatureFinding: Hashable, Sendable {
    /// As scripts match it, in capitals: `FILES_CORRUPTED`. A section of docs/operators/doctor.md.
    public var code: String
    /// Whether something is wrong now, rather than after one more failure.
    public var isError: Bool
    public var volume: VolumeName
    /// A clause that can follow the volume's name and a colon.
    public var why: String
    public var next: String
    public var command: String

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
}

/// An event that a feature brings. New? Add it to docs/operators/events.md.
public struct FeatureEvent: Hashable, Sendable {
    /// In the manner of GlusterD2: `snapshot.created`.
    public var name: String
    /// GlusterFS's name (eventtypes.h).
    public var gluster: String?
    /// Besides those of its volume or job.
    public var data: [String: String]

    public init(_ name: String, gluster: String?, data: [String: String] = [:]) {
        self.name = name
        self.gluster = gluster
        self.data = data
    }
}
