public import GlusterModel

extension TransactionRecord {
    /// Returns another unfinished transaction that uses a directory of step `number`. Each would
    /// mistake the other's xattrs for the directory's original state. Both write their journal
    /// before they check, so at least one of them sees the other.
    public func conflict(
        of number: Int, among unfinished: [TransactionRecord]
    ) -> (transaction: TransactionRecord, path: BrickPath)? {
        guard steps.indices.contains(number) else { return nil }
        let own = steps[number]
        for other in unfinished where other.id != id {
            let theirs = other.stepsLeft.filter { $0.peer == own.peer }
                .flatMap(\.arguments.bricks).map(\.path)
            for brick in own.arguments.bricks {
                let isTouched = theirs.contains {
                    $0.contains(brick.path) || brick.path.contains($0)
                }
                if isTouched { return (other, brick.path) }
            }
        }
        return nil
    }

    /// The steps that may still touch their bricks. Finished ones don't keep their directories
    /// busy, even if a node that is down keeps the transaction from ending.
    private var stepsLeft: ArraySlice<Step> {
        switch phase {
        case .running: steps[...]
        case .undoing(let step, _): steps.prefix(max(0, step + 1))
        case .committed(let step): steps.dropFirst(step)
        }
    }
}

/// A brick that its volume no longer has. Its node is removing it, and the volume is still locked.
public struct DepartedBrick: Hashable, Sendable {
    public var brick: Brick
    public var volume: VolumeName
    public var job: JobID

    public init(_ brick: Brick, of volume: VolumeName, job: JobID) {
        (self.brick, self.volume, self.job) = (brick, volume, job)
    }
}

extension TransactionRecord {
    public var departedBricks: [DepartedBrick] {
        guard case .committed = phase else { return [] }
        return steps.filter { $0.name == .removeBricks }.flatMap { step in
            step.arguments.bricks.map { DepartedBrick($0, of: step.arguments.name, job: job) }
        }
    }
}
