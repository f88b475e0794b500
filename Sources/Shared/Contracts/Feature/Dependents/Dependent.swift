public import GD2Error

/// Something that a feature has attached to a volume, node or device.
public struct Dependent<Change: Sendable>: Sendable {
    /// A lowercase noun that scripts match: `export`, `backup-schedule`.
    public let kind: String
    public let name: String
    /// Switches without `default`, so that a new kind of change needs an answer to compile.
    public let effect: @Sendable (Change) -> ChangeEffect

    public init(
        _ kind: String, _ name: String, effect: @escaping @Sendable (Change) -> ChangeEffect
    ) {
        self.kind = kind
        self.name = name
        self.effect = effect
    }
}

public typealias VolumeDependent = Dependent<VolumeChangeKind>
public typealias NodeDependent = Dependent<NodeChangeKind>
public typealias DeviceDependent = Dependent<DeviceChangeKind>

public enum VolumeChangeKind: String, Hashable, Sendable, CaseIterable {
    case stop, delete, rename
    /// The volume's files return to a snapshot.
    case restore
    /// Clients load a new graph, because bricks are added, removed or replaced.
    case newGraph = "new-graph"
}

public enum NodeChangeKind: String, Hashable, Sendable, CaseIterable {
    /// The node enters maintenance.
    case stop
    /// Another node takes over the bricks, and this node is removed.
    case replace
    case remove
}

public enum DeviceChangeKind: String, Hashable, Sendable, CaseIterable {
    case replace, remove
}

/// What a change does to a dependent. Each text is a sentence of the plan that names the dependent:
/// "export projects would pause until the volume is started".
///
/// No hook runs with the change. A feature follows, pauses or cleans up by comparing its records
/// with the cluster's state, so it also recovers from a crash or a restored store.
public enum ChangeEffect: Sendable {
    case unaffected
    case follows(String)
    case pauses(String)
    case lost(String)
    /// The complete refusal, with a next step that works.
    case blocks(GD2Error)
}
