import GlusterModel

/// The slots of a node, indexed so that a change to one volume does not scan all of them.
struct SlotTable {
    private(set) var all: [ProcessRole: ProcessSlot] = [:]
    /// Node-wide daemons have the key nil.
    private var byVolume: [VolumeID?: Set<ProcessRole>] = [:]
    /// The slots that have a process or a port, or are about to get one.
    private var liveRoles: Set<ProcessRole> = []
    /// The slots that a tick may change.
    private(set) var ticking: Set<ProcessRole> = []

    subscript(role: ProcessRole) -> ProcessSlot? {
        get { all[role] }
        set {
            if let slot = newValue {
                if all.updateValue(slot, forKey: role) == nil {
                    byVolume[role.volume, default: []].insert(role)
                }
            } else if all.removeValue(forKey: role) != nil {
                byVolume[role.volume]?.remove(role)
                if byVolume[role.volume]?.isEmpty == true { byVolume[role.volume] = nil }
            }
            liveRoles.set(role, isMember: newValue?.isLive == true)
            ticking.set(role, isMember: newValue?.needsTicks == true)
        }
    }

    var live: [(role: ProcessRole, slot: ProcessSlot)] {
        liveRoles.compactMap { role in all[role].map { (role, $0) } }
    }

    func roles(of volume: VolumeID?) -> Set<ProcessRole> { byVolume[volume] ?? [] }

    /// Includes the node-wide daemons that serve the volume.
    func serving(_ volume: VolumeID) -> [ProcessSlot] {
        roles(of: volume).compactMap { all[$0] }
            + roles(of: nil).compactMap { all[$0] }.filter { $0.desired.volumes.contains(volume) }
    }
}

extension ProcessSlot {
    fileprivate var isLive: Bool {
        machine.isWanted || !machine.isDown || needsTicks || port > 0 || tls != nil
    }
}

extension Set {
    mutating func set(_ element: Element, isMember: Bool) {
        if isMember { insert(element) } else { remove(element) }
    }
}
