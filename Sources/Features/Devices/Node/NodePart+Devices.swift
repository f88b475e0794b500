import Feature

extension NodePart {
    static let devices: NodePart = {
        let metrics = SpaceMetrics()
        return NodePart(
            handlers: DeviceHandlers.all,
            reconcilers: [SpaceReconciler(storage: .shared).reconciler], observer: FirstMounts(),
            measure: { await metrics.samples(of: $0, on: $1) })
    }()
}
