public import GD2Error

/// Long work of a feature that is not one volume's. A job follows it, but does not drive it.
public struct Workflow: Sendable {
    public enum State: Hashable, Sendable {
        /// So many of its parts are left; what it does or waits for, in a few words.
        case running(left: Int, String)
        case done, stopped
    }

    /// As its jobs name it: `move-bricks`.
    public let operation: String
    /// By the `subject` that ``VolumeCore/follow(_:_:object:parts:for:)`` got.
    public let state: @Sendable (String, any VolumeCore) async throws(GD2Error) -> State

    public init(
        _ operation: String,
        state: @escaping @Sendable (String, any VolumeCore) async throws(GD2Error) -> State
    ) {
        self.operation = operation
        self.state = state
    }
}
