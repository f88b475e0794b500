import Feature

extension NodePart {
    static let bitrot: NodePart = {
        let threads = StubThreads()
        return NodePart(
            handlers: BitrotHandlers.all(threads),
            reconcilers: [SigningReconciler(threads).reconciler])
    }()
}
