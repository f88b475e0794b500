import GlusterModel
import StoreMirror

/// Bricks that a volume has no longer.
extension Supervisor {
    /// Clients use them until they have the volume's new volfile, which gd2-pmap offers them at
    /// once. One that was replaced has a successor with its index, which would miss what they still
    /// write, so that one ends immediately.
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

    /// Whether the time of one of them is over.
    var hasUnused: Bool {
        slots.ticking.contains { role in
            slots[role]?.removedAt != nil && slots[role]?.machine.isWanted == true
                && !isStillUsed(role)
        }
    }

    /// Ends processes of `bricks` that nobody follows: after a restart of this program a step may
    /// come before the view that they are recognised by. Whether there are any.
    func endUnsupervised(_ bricks: [Brick], in volume: VolumeID) -> Bool {
        let marked = bricks.filter { host.place(of: $0).isMarked(volume) }
        guard !marked.isEmpty else { return false }
        let running = host.running()
        let found = marked.compactMap { running[command.socket(key: "brick \($0.path)")] }
        for process in found { terminate(process) }
        return !found.isEmpty
    }
}
