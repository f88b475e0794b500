import Feature
import GD2Error
import GlusterModel
import RESTAPI

extension FeatureCore {
    func planBrickReplacement(_ request: ReplaceBrickReq, of volume: Volume)
        async throws(GD2Error) -> DryRunInfo
    {
        do {
            return try await BrickReplacement(changes: topology).plan("\(volume.id)", request)
        } catch { throw GD2Error(converting: error) }
    }

    func planBrickReset(_ request: ResetBrickReq, of volume: Volume) async throws(GD2Error)
        -> DryRunInfo
    {
        do {
            return try await BrickReset(changes: topology).planCommit("\(volume.id)", request)
        } catch { throw GD2Error(converting: error) }
    }

    func resetBrick(_ request: ResetBrickReq, of volume: Volume, for call: RouteCall)
        async throws(GD2Error)
    {
        do {
            _ = try await BrickReset(changes: topology).commit(
                "\(volume.id)", request, ChangeRequest(by: call.caller))
        } catch { throw GD2Error(converting: error) }
    }
}
