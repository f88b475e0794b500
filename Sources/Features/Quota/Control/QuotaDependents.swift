import BrickFormat
import Feature
import FeatureModel
import Formats
import GD2Error
import GlusterModel
import RESTAPI

/// A volume's directory limits, as one dependent because there can be thousands.
struct QuotaDependents: Dependents {
    static let kind = "quota-limits"

    func of(_ volume: Volume, _ core: any VolumeCore) async throws(GD2Error) -> [VolumeDependent] {
        guard QuotaOption.isOn(volume) else { return [] }
        let count = try await LimitList(volume, core).records().values.count { !$0.isEmpty }
        guard count > 0 || LimitRecovery.isPending(volume) else { return [] }
        let scope = count > 0 ? " on \(count.counted("directory", "directories"))" : ""
        let subject = "the quota limits\(scope) of volume \(volume.name)"
        let dependent = VolumeDependent(Self.kind, "\(volume.name)") { change in
            switch change {
            case .stop: return .unaffected
            case .delete: return .lost("\(subject) would be removed")
            case .rename, .newGraph: return .follows("\(subject) would still apply")
            case .restore: return .follows("\(subject) would apply to the restored files")
            }
        }
        return [dependent]
    }

    func access(to volume: Volume, _ core: any VolumeCore) async throws(GD2Error) -> [AccessInfo] {
        []
    }

    func of(_ node: PeerID, _ core: any VolumeCore) async throws(GD2Error) -> [NodeDependent] { [] }

    func of(_ device: DeviceUse, _ core: any VolumeCore) async throws(GD2Error)
        -> [DeviceDependent]
    { [] }
}
