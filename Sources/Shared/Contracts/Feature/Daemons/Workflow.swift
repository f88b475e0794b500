public import GD2Error

/// A feature's long-running work that is not tied to one volume. A job tracks it but does not drive
/// it.
public struct Workflow: Sendable {
    public enum State: Hashable, Sendable {
        /// The number of parts left, and a short description of the current activity.
        case running(left: Int, String)
        case done, stopped
    }

    /// The operation name of its jobs: `move-bricks`.
    public let operation: String
    /// Returns the state for the `subject` passed to ``VolumeCore/follow(_:_:object:parts:for:)``.
    public let state: @Sendable (String, any VolumeCore) async throws(GD2Error) -> State

    public init(
        _ operation: String,
        state: @escaping @Sendable (String, any VolumeCore) async throws(GD2Error) -> State
    ) {
        self.operation = operation
        self.state = state
    }
}
