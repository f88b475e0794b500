import GlusterModel
import StoreAPI

/// Derives the brick events of a started volume from two consecutive reports.
struct BrickEvents {
    let volume: VolumeName
    /// The name of this node.
    let node: String
    let old: VolumeReport
    let new: VolumeReport

    /// A restarted brick produces a disconnect and a connect event, even if no report showed it
    /// offline.
    var all: [StoredEvent] {
        let before = Dictionary(
            old.bricks.filter { $0.daemon == nil }.map { ($0.index, $0) }
        ) { first, _ in first }
        return new.bricks.filter { $0.daemon == nil && $0.index >= 0 }.flatMap { brick in
            let last = before[brick.index].flatMap { $0.phase == .online ? $0 : nil }
            let isOnline = brick.phase == .online
            guard last != nil || isOnline, !isOnline || last?.pid != brick.pid else {
                return [StoredEvent]()
            }
            let data = [
                "volume.name": "\(volume)", "volume.id": "\(new.volume)", "brick.path": brick.path,
                "peer.name": node,
            ]
            var gone = data
            if !brick.message.isEmpty { gone["message"] = brick.message }
            return (last == nil ? [] : [StoredEvent(.brickDisconnected, gone)])
                + (isOnline ? [StoredEvent(.brickConnected, data)] : [])
        }
    }
}
