enum HookLimits {
    /// Changes whose scripts have not run yet. Beyond that the oldest are dropped.
    static let changesWaiting = 10_000
    static let scriptSeconds = 120
    /// How long scripts wait for this node's bricks to start or end.
    static let brickPolls = 200
    static let brickPoll = Duration.milliseconds(50)
    /// Of a file of a volume.
    static let fileBytes = 4 << 20
}
