import Feature

extension NodePart {
    static let devices: NodePart = {
        let metrics = SpaceMetrics()
        return NodePart(
            handlers: DeviceHandlers.all + ReplacementHandlers.all,
            reconcilers: [SpaceReconciler(storage: .shared).reconciler]
                + DiskMonitor.shared.reconcilers,
            observer: FirstMounts(),
            measure: { await metrics.samples(of: $0, on: $1) },
            measureNode: { DiskMonitor.shared.samples(on: $0) })
    }()
}
