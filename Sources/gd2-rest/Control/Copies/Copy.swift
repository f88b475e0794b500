/// What is known about the files on one brick of a set.
struct Copy: Hashable, Sendable {
    /// The brick's index in its volume.
    var brick: Int
    var isArbiter: Bool
    /// Nil if the node is unreachable or the disk is unreadable.
    var condition: Condition?

    init(brick: Int, isArbiter: Bool = false, condition: Condition?) {
        self.brick = brick
        self.isArbiter = isArbiter
        self.condition = condition
    }

    struct Condition: Hashable, Sendable {
        var isOnline: Bool
        /// False for a new brick until a heal has been seen to finish.
        var isFilled: Bool
        /// In a replicated set, the bricks that have missed changes on this one. A dispersed set
        /// records no direction, so there they are the bricks with different file versions.
        var accused: Set<Int>
        var hasCorruptedFiles: Bool

        init(
            isOnline: Bool = true, isFilled: Bool = true, accused: Set<Int> = [],
            hasCorruptedFiles: Bool = false
        ) {
            self.isOnline = isOnline
            self.isFilled = isFilled
            self.accused = accused
            self.hasCorruptedFiles = hasCorruptedFiles
        }
    }
}
