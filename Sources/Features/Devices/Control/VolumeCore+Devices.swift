import Feature
import FeatureModel
import GD2Error
import GlusterModel

extension VolumeCore {
    /// Runs `body` under the lock of all device tables. The lock is not reentrant, and `body` must
    /// not wait for a node or for another lock.
    func changingDevices(_ body: () async throws -> Void) async throws(GD2Error) {
        try await exclusively(Device.feature, body)
    }

    /// Returns the usage of each device, by device key.
    func deviceUsage(of devices: [Device]) async -> [String: DeviceUsage] {
        let found = await Array(Dictionary(grouping: devices, by: \.peer)).gather { peer, own in
            let answer = await query(DeviceCalls.usage, own, on: [peer])[peer]
            var why = "the node is unreachable"
            if case .failure(let error) = answer {
                why = "status unavailable (\(error.message))"
            }
            let usages = (try? answer?.get()) ?? [:]
            return own.map { [why] in
                ($0.key, usages[$0.key] ?? DeviceUsage(problem: why, isKnown: false))
            }
        }
        return Dictionary(found) { first, _ in first }
    }

    /// Sends a call to one node. `refusal` is the prefix of any error message.
    func send<Kind, Argument, Answer>(
        _ call: NodeCall<Kind, Argument, Answer>, _ argument: Argument, to peer: PeerID,
        or refusal: String
    ) async throws(GD2Error) -> Answer {
        switch await send(call, argument, to: [peer])[peer] {
        case .success(let answer): return answer
        case .failure(let error): throw GD2Error(error.code, "\(refusal): \(error.message)")
        case nil: throw GD2Error(.unavailable, "\(refusal): \(peerName(peer)) is unreachable")
        }
    }
}
