enum HookLimits {
    /// The maximum number of changes waiting for their scripts. Beyond it, the oldest are dropped.
    static let changesWaiting = 10_000
    static let scriptSeconds = 120
    /// How long scripts wait for this node's bricks to start or stop.
    static let brickPolls = 200
    static let brickPoll = Duration.milliseconds(50)
}
