import Feature
import FeatureModel
import GD2Error
import GlusterModel

extension VolumeCore {
    /// Returns nil if the device works. Throws if its state is unknown.
    func problem(of device: Device, or refusal: String) async throws(GD2Error) -> String? {
        let usage = await deviceUsage(of: [device])[device.key]
        if let usage, usage.isKnown { return usage.problem }
        throw GD2Error(.unavailable, "\(refusal): \(usage?.problem ?? "no usage was reported")")
    }

    /// Examines bricks of one disk. `device` is nil if that disk is not a device.
    func presence(of bricks: [VolumeBrick], on device: Device?, or refusal: String)
        async throws(GD2Error) -> [BrickPresence]
    {
        var wanted = bricks
        // The thin volumes of an earlier disk can stay mounted, and respond from the cache.
        if let group = device?.group {
            wanted = bricks.filter {
                "\($0.brick.path)".split(separator: "/").contains(Substring(group))
            }
        }
        var found: [BrickID: BrickPresence] = [:]
        if let peer = wanted.first?.brick.peer {
            let states = try await send(ReplacementCalls.examine, wanted, to: peer, or: refusal)
            guard states.count == wanted.count else {
                throw GD2Error(.internal, "\(refusal): the node's response is incomplete")
            }
            for (item, state) in zip(wanted, states) { found[item.brick.id] = state }
        }
        return bricks.map { found[$0.brick.id] ?? .unprovisioned }
    }
}
