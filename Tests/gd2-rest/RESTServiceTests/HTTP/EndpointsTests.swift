import HTTPTypes
import RESTAPI
import Testing

@testable import RESTControl

@Suite struct EndpointsTests {
    /// Name, method, path, and the types of request and response, as 0.1.0 listed them.
    private static let released = """
        Ping GET /ping - -
        GetVersion GET /version - VersionInfo
        VolumeList GET /v1/volumes - [VolumeInfo]
        VolumeInfo GET /v1/volumes/{volume} - VolumeInfo
        VolumeBricksStatus GET /v1/volumes/{volume}/bricks - [BrickStatus]
        VolumeClients GET /v1/volumes/{volume}/clients - [ClientInfo]
        VolumeStatus GET /v1/volumes/{volume}/status - VolumeStatus
        GetPeers GET /v1/peers - [PeerInfo]
        GetPeer GET /v1/peers/{peer} - PeerInfo
        AddPeer POST /v1/peers PeerAddReq PeerInfo
        EditPeer POST /v1/peers/{peer} PeerEditReq PeerInfo
        DeletePeer DELETE /v1/peers/{peer} - -
        JoinTokens GET /v1/peers/tokens - [TokenInfo]
        JoinTokenCreate POST /v1/peers/tokens TokenCreateReq TokenCreated
        JoinTokenRevoke DELETE /v1/peers/tokens/{token} - -
        Pair POST /v1/peers/pair PairReq PairInfo
        GetCluster GET /v1/cluster - ClusterInfo
        GetMembers GET /v1/cluster/members - MembersInfo
        SnapshotsOfStore GET /v1/cluster/snapshots - [SnapshotInfo]
        SnapshotOfStoreSave POST /v1/cluster/snapshots - SnapshotInfo
        Join POST /v1/cluster/join JoinReq JoinInfo
        Recover POST /v1/cluster/recover RecoverReq OutcomeInfo
        GetAuthorities GET /v1/cluster/authorities - AuthoritiesInfo
        ExchangeAuthorities POST /v1/cluster/authorities/exchange - OutcomeInfo
        VolumeCreate POST /v1/volumes VolCreateReq VolumeInfo
        VolumeDelete DELETE /v1/volumes/{volume} - -
        VolumeStart POST /v1/volumes/{volume}/start VolumeStartReq VolumeInfo
        VolumeStop POST /v1/volumes/{volume}/stop VolumeStopReq VolumeInfo
        ReplaceBrick POST /v1/volumes/{volume}/replacebrick ReplaceBrickReq VolumeInfo
        OptionCatalogue GET /v1/options - [VolumeOptionInfo]
        VolumeOptions POST /v1/volumes/{volume}/options VolOptionReq VolumeInfo
        VolumeReset DELETE /v1/volumes/{volume}/options VolOptionResetReq VolumeInfo
        VolumeOptionsGet GET /v1/volumes/{volume}/options - [VolumeOptionInfo]
        VolumeOptionGet GET /v1/volumes/{volume}/options/** - VolumeOptionInfo
        SetClusterOptions POST /v1/cluster/options VolOptionReq -
        ResetClusterOptions DELETE /v1/cluster/options VolOptionResetReq -
        GetClusterOption GET /v1/cluster/options/** - VolumeOptionInfo
        GetClusterOptions GET /v1/cluster/options - -
        OptionGroupList GET /v1/volumes/options-group - [OptionGroup]
        OptionGroupCreate POST /v1/volumes/options-group OptionGroupReq OptionGroup
        OptionGroupDelete DELETE /v1/volumes/options-group/{group} - -
        JobList GET /v1/jobs - [JobInfo]
        JobShow GET /v1/jobs/{job} - JobInfo
        JobCancel POST /v1/jobs/{job}/cancel - JobInfo
        Doctor GET /v1/doctor - DoctorInfo
        """

    @Test func routesFromVersion010AreUnchanged() async throws {
        try await RESTFixture.with { rest in
            let listed = try await rest.send(.get, "/endpoints").value([Endpoint].self)
            let lines = listed.map { endpoint in
                let types = [endpoint.requestType, endpoint.responseType].map {
                    $0.isEmpty ? "-" : $0
                }
                return ([endpoint.name] + endpoint.methods + [endpoint.path] + types)
                    .joined(separator: " ")
            }
            let missing = Set(Self.released.split(separator: "\n").map(String.init)).subtracting(
                lines)
            #expect(missing.isEmpty)
        }
    }
}
