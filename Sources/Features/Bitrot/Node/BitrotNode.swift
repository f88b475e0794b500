import Feature

extension NodePart {
    static let bitrot: NodePart = {
        let threads = StubThreads()
        let scrubber = Scrubber(threads)
        return NodePart(
            steps: [SetAsideCorrupted(), RecreateCorrupted()],
            handlers: BitrotHandlers.all(scrubber), mounted: [FileLookup.work],
            reconcilers: [SigningReconciler(threads).reconciler, scrubber.reconciler])
    }()
}
