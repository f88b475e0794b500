import BrickAPI
import GlusterModel
import PmapAPI
import RESTAPI
import StoreMirror

/// Converts the model to GD2's API types.
struct VolumePresenter {
    let state: ClusterState

    func info(_ volume: Volume) -> VolumeInfo {
        let subvolumes = volume.topology.subvolumes.enumerated().map { number, bricks in
            subvolume(number, bricks, volume)
        }
        var info = VolumeInfo(
            id: volume.id.description, name: volume.name.description,
            type: kind(volume.topology), state: stateName(volume.head.state), subvols: subvolumes)
        info.formerNames = volume.head.formerNames?.map(\.description)
        info.options = volume.options
        let typed = volume.typedOptions
        info.typedOptions = typed.isEmpty ? nil : typed
        info.thinArbiter = volume.topology.thinArbiter.map(thinArbiter)
        if volume.head.showsNodeNames == true, let brick = volume.topology.thinArbiter?.brick {
            info.thinArbiter?.nodeName = state.peers[brick.peer]?.name
        }
        info.metadata = volume.head.metadata
        info.capacity = volume.topology.capacity
        return info
    }

    private func kind(_ topology: Topology) -> VolumeInfo.Kind {
        let isDistributed = topology.subvolumes.count > 1
        switch topology.layout {
        case .distribute: return .distribute
        case .replicate: return isDistributed ? .distributedReplicate : .replicate
        case .disperse: return isDistributed ? .distributedDisperse : .disperse
        }
    }

    private func thinArbiter(_ arbiter: ThinArbiter) -> ThinArbiterInfo {
        switch arbiter {
        case .brick(let brick):
            ThinArbiterInfo(
                host: state.peers[brick.peer]?.shownHost ?? "", path: "\(brick.path)",
                peerID: "\(brick.peer)")
        case .elsewhere(let host, let path):
            ThinArbiterInfo(host: host, path: "\(path)", peerID: nil)
        }
    }

    private func stateName(_ state: VolumeState) -> VolumeInfo.State {
        switch state {
        case .created: .created
        case .started: .started
        case .stopped: .stopped
        }
    }

    private func subvolume(_ number: Int, _ bricks: ArraySlice<Brick>, _ volume: Volume) -> Subvol {
        let infos = bricks.map { brick($0, volume) }
        let name = volume.head.volfileName
        switch volume.topology.layout {
        case .distribute:
            return Subvol(name: "\(name)-distribute-\(number)", type: .distribute, bricks: infos)
        case .replicate(let copies, let arbiter):
            var subvolume = Subvol(
                name: "\(name)-replicate-\(number)", type: .replicate, bricks: infos)
            subvolume.replicaCount = copies
            subvolume.arbiterCount = arbiter ? 1 : 0
            return subvolume
        case .disperse(let count, let redundancy):
            var subvolume = Subvol(
                name: "\(name)-disperse-\(number)", type: .disperse, bricks: infos)
            subvolume.disperseCount = count
            subvolume.disperseDataCount = count - redundancy
            subvolume.disperseRedundancyCount = redundancy
            return subvolume
        }
    }

    private func brick(_ brick: Brick, _ volume: Volume) -> BrickInfo {
        var info = BrickInfo(
            id: brick.id.description, path: brick.path.description,
            volumeID: volume.id.description, volumeName: volume.name.description,
            peerID: brick.peer.description, host: state.peers[brick.peer]?.shownHost ?? "",
            type: kind(brick, volume))
        if volume.head.showsNodeNames == true { info.nodeName = state.peers[brick.peer]?.name }
        return info
    }

    private func kind(_ brick: Brick, _ volume: Volume) -> BrickInfo.Kind {
        if volume.topology.thinArbiter?.brick == brick { return .thinArbiter }
        return brick.isArbiter ? .arbiter : .brick
    }

    /// Returns the status of all bricks, with the thin arbiter last. Uses the live state if there
    /// is one, and otherwise the node's last report.
    func bricks(_ volume: Volume, _ states: NodeBricks.States) -> [BrickStatus] {
        volume.topology.allBricks.map { brick in
            let reports = state.reports[volume.id]?[brick.peer]?.bricks ?? []
            let now = states.live[brick.peer]?.first { $0.report.index == brick.index }
            let report = now?.report ?? reports.first { $0.index == brick.index }
            var status = BrickStatus(
                info: self.brick(brick, volume), online: report?.phase == .online,
                pid: Int(report?.pid ?? 0), port: report?.port ?? 0)
            if let now {
                status.fsType = now.fileSystem
                status.mountOpts = now.mountOptions
                status.device = now.report.device
                status.size = SizeInfo(
                    capacity: now.capacityBytes, used: now.usedBytes, free: now.freeBytes)
            }
            if volume.head.state != .started, status.online != true {
                status.message = "the volume is not started"
            }
            if let message = report?.message, !message.isEmpty { status.message = message }
            if let peer = state.peers[brick.peer], peer.isInMaintenance {
                status.message =
                    "\(peer.name) is in maintenance; to end maintenance, run glustercli peer "
                    + "maintenance exit \(peer.name)"
            }
            if let peer = state.peers[brick.peer], peer.isUnderGlusterd {
                status.online = nil
                status.message =
                    "\(peer.name) is managed by glusterd; run gluster volume status on that node"
            }
            if volume.head.resetting?.contains(brick.index) == true {
                status.message =
                    "the brick is being reset and stays offline until you finish the reset; "
                    + "see glustercli volume reset-brick --help"
            }
            if let missing = states.missing[brick.peer] {
                let last = status.online == true ? "online" : "offline"
                status.isStale = true
                (status.online, status.size) = (nil, nil)
                status.message = "last reported as \(last); \(missing.message)"
            }
            return status
        }
    }
}

extension ClientInfo {
    init(_ client: VolfileClient) {
        self.init(
            address: client.address, volfile: client.volfileID, isTrusted: client.isTrusted,
            opVersion: client.opVersion)
    }
}
