import Feature
import GlusterModel

/// The start and stop of a rebalance. Its daemons report the end themselves.
enum RebalanceEvents {
    static func between(_ old: VolumeTask?, _ new: VolumeTask?) -> [FeatureEvent] {
        guard let new, new.id != old?.id || new.isStopped != old?.isStopped else { return [] }
        let work = new.leaving == nil ? ("rebalance", "REBALANCE") : ("shrink", "REMOVE_BRICK")
        let verb = new.isStopped ? ("stopped", "STOP") : ("started", "START")
        return [FeatureEvent("volume.\(work.0).\(verb.0)", gluster: "VOLUME_\(work.1)_\(verb.1)")]
    }
}
