public import GD2Error

/// A feature's long-running work. One gd2-rest at a time owns its job, and reads ``state`` every
/// two seconds until the work ends.
public struct Workflow: Sendable {
    public enum State: Equatable, Sendable {
        /// The number of parts left, and a short description of the current activity.
        case running(left: Int, String)
        case done, stopped
        /// Like ``done``, with a summary of the result.
        case succeeded(String)
        case failed(GD2Error)
    }

    /// The operation name of its jobs: `move-bricks`.
    public let operation: String
    /// Returns the state for the `subject` passed to ``VolumeCore/follow(_:_:object:parts:for:)``.
    public let state: @Sendable (String, any VolumeCore) async throws(GD2Error) -> State
    /// Stops the work, for `job cancel`. Nil if the work has a stop command of its own.
    public let cancel: (@Sendable (String, any VolumeCore) async throws(GD2Error) -> Void)?

    public init(
        _ operation: String,
        state: @escaping @Sendable (String, any VolumeCore) async throws(GD2Error) -> State,
        cancel: (@Sendable (String, any VolumeCore) async throws(GD2Error) -> Void)? = nil
    ) {
        self.operation = operation
        self.state = state
        self.cancel = cancel
    }
}
