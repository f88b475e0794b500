import GlusterModel
import StoreMirror

/// Handles bricks that were removed from a volume.
extension Supervisor {
    /// Clients use a removed brick until they have the new volfile, which gd2-pmap offers
    /// immediately. A replaced brick stops without delay, because its successor (which has the same
    /// index) would miss any further writes.
    func isStillUsed(_ role: ProcessRole) -> Bool {
        guard case .brick(let id, let index) = role, let slot = slots[role],
            !slot.machine.isDown, let volume = cluster.volumes[id],
            volume.head.state == .started,
            !volume.topology.allBricks.contains(where: { $0.index == index })
        else { return false }
        let removedAt = slot.removedAt ?? host.now
        slots[role]?.removedAt = removedAt
        return host.now - removedAt < Limits.removedBrick
    }

    /// Whether the grace period of a removed brick has expired.
    var hasUnused: Bool {
        slots.ticking.contains { role in
            slots[role]?.removedAt != nil && slots[role]?.machine.isWanted == true
                && !isStillUsed(role)
        }
    }

    /// Terminates unsupervised processes of `bricks`, and returns whether there were any. After
    /// gd2-brickd restarts, a step may arrive before the view that is needed to adopt them.
    func endUnsupervised(_ bricks: [Brick], in volume: VolumeID) -> Bool {
        let marked = bricks.filter { host.place(of: $0).isMarked(volume) }
        guard !marked.isEmpty else { return false }
        let running = host.running()
        let found = marked.compactMap { running[command.socket(key: "brick \($0.path)")] }
        for process in found { terminate(process) }
        return !found.isEmpty
    }
}
