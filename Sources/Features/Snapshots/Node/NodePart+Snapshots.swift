import Feature

extension NodePart {
    static let snapshots = NodePart(
        steps: [
            BarrierOn(), TakeCopies(), BarrierOff(), RemoveCopies(), ExchangeBricks(), DropBricks(),
            CloneBricks(), DropClone(),
        ], handlers: SnapshotHandlers.all, reconcilers: [CloneMounts().reconciler])
}
