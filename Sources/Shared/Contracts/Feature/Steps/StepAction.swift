public import GD2Error
public import Transaction

/// gd2-brickd's implementation of a named step.
///
/// `run` and `undo` may each be called more than once, and `undo` may follow a `run` that did none,
/// some or all of its work. On one node they never overlap for the same volume. Each must finish
/// within 30 seconds.
public protocol StepAction: Sendable {
    /// As in the journal: `barrier-on`. Never change what an existing name means, since nodes of
    /// different versions work on one journal.
    var name: StepName { get }
    /// Whether `run` turns directories into bricks. If so, the step waits until this node has seen
    /// all earlier changes, and is refused while another transaction uses one of the directories.
    var marksBricks: Bool { get }
    func run(_ step: Step, on node: any NodeTools) async throws(GD2Error)
    func undo(_ step: Step, on node: any NodeTools) async throws(GD2Error)
}

extension StepAction {
    public var marksBricks: Bool { false }
}
