import Feature
import GlusterModel

/// The events for starting and stopping a rebalance. The rebalance daemons report completion.
enum RebalanceEvents {
    static func between(_ old: VolumeTask?, _ new: VolumeTask?) -> [FeatureEvent] {
        guard let new, new.id != old?.id || new.isStopped != old?.isStopped else { return [] }
        let work = new.leaving == nil ? ("rebalance", "REBALANCE") : ("shrink", "REMOVE_BRICK")
        let verb = new.isStopped ? ("stopped", "STOP") : ("started", "START")
        return [FeatureEvent("volume.\(work.0).\(verb.0)", gluster: "VOLUME_\(work.1)_\(verb.1)")]
    }
}
