import Feature
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI

/// The devices of a node, and the bricks on a device.
struct DeviceDependents: Dependents {
    func of(_ volume: Volume, _ core: any VolumeCore) async throws(GD2Error) -> [VolumeDependent] {
        []
    }

    func access(to volume: Volume, _ core: any VolumeCore) async throws(GD2Error) -> [AccessInfo] {
        []
    }

    /// gd2-store deletes a node's device records when it removes the node (`PeerRemoval`).
    func of(_ node: PeerID, _ core: any VolumeCore) async throws(GD2Error) -> [NodeDependent] {
        let devices: [String: Device]
        do throws(GD2Error) { devices = try await Device.table.all(core) } catch {
            // The feature gate is closed.
            if error.code == .conflict { return [] }
            throw error
        }
        let paths: [String] = devices.values.filter { $0.peer == node }.map(\.path).sorted()
        return paths.map { path -> NodeDependent in
            let name = "\(core.peerName(node)):\(path)"
            return NodeDependent("device", name) { change in
                switch change {
                case .stop:
                    return .pauses("device \(name) would get no new bricks during the maintenance")
                case .replace, .remove:
                    return .lost(
                        "device \(name) and any bricks in its trash would leave the cluster; "
                            + "the disk would not be erased")
                }
            }
        }
    }

    func of(_ device: DeviceUse, _ core: any VolumeCore) async throws(GD2Error)
        -> [DeviceDependent]
    {
        var found: [DeviceDependent] = []
        for volume in try await core.volumes() {
            for brick in volume.topology.bricks where device.bricks.contains(brick.id) {
                let name = core.name(of: brick)
                let text = "brick \(name) of volume \(volume.name) would move to another device"
                let dependent = DeviceDependent("brick", name) { change in
                    switch change {
                    case .replace, .remove: return .follows(text)
                    }
                }
                found.append(dependent)
            }
        }
        return found
    }
}

extension DeviceInventory.Entry {
    var use: DeviceUse {
        DeviceUse(node: device.peer, path: device.path, bricks: Set(bricks.map { $0.brick.id }))
    }
}
