import GD2Error
import GlusterModel
import StoreAPI
import StoreMirror

extension ClusterState {
    /// Call this before a check that must see every volume: `volumes` omits unreadable ones.
    func requireAllVolumes(to action: String) throws(GD2Error) {
        guard let id = unreadableVolumes.min() else { return }
        throw Self.unreadableRecord(of: "volume \(id)", action)
    }

    func requireNetworks(to action: String) throws(GD2Error) {
        guard unreadable.contains(where: { $0 == identity?.keys.networks }) else { return }
        throw Self.unreadableRecord(of: "the networks", action)
    }

    /// Throws if `name` may be the name or ID of an unreadable volume.
    func requireAbsent(volume name: String, in view: MirrorView) throws(GD2Error) {
        for id in unreadableVolumes.sorted() {
            let head = identity.flatMap { view.values[$0.keys.volumeHead(id)] }
                .flatMap { try? RecordCoding.decode(VolumeHead.self, from: $0.value) }
            if VolumeID(name) == id || head.map({ "\($0.name)" == name }) != false {
                throw Self.unreadableRecord(of: "volume \(id)", "look up volume \(name)")
            }
        }
    }

    private static func unreadableRecord(of object: String, _ action: String) -> GD2Error {
        GD2Error(
            .unavailable,
            "cannot \(action): the configuration of \(object) cannot be read; "
                + "see glustercli doctor")
    }
}
