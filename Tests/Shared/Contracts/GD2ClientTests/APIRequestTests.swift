import GD2Client
import GD2Error
import RESTAPI
import Testing

@Suite struct APIRequestTests {
    /// Routes with the paths that features use.
    private static let device = APIRoute<(String, String), Void, Void>(
        "Device", .get, "/v1/devices/{peer}/**", "")
    private static let session = APIRoute<(String, String), Void, Void>(
        "Session", .get, "/v1/geo-replication/{volume}/{remote}", "")

    @Test func parametersFillThePathInOrder() throws {
        #expect(API.volumeList().path == "/v1/volumes")
        #expect(try API.volumeInfo("gv0").path == "/v1/volumes/gv0")
        let revoke = try API.userTokenRevoke("ann", "3f9a")
        #expect(revoke.method == "DELETE" && revoke.path == "/v1/users/ann/tokens/3f9a")
    }

    @Test func aMissingBodyIsNotSent() throws {
        #expect(try API.volumeStart("gv0", body: nil).body == nil)
        let start = try API.volumeStart("gv0", body: VolumeStartReq(forceStartBricks: true))
        #expect((start.ignoringAnswer.body as? VolumeStartReq)?.forceStartBricks == true)
    }

    @Test func parametersAreEscapedOnce() throws {
        #expect(try API.userDelete("a/b?c%").path == "/v1/users/a%2Fb%3Fc%25")
        #expect(
            try Self.session("gv 0", "ann@far1::copy").path
                == "/v1/geo-replication/gv%200/ann%40far1%3A%3Acopy")
    }

    @Test func aWildcardParameterKeepsItsSlashes() throws {
        #expect(
            try API.volumeOptionGet("gv0", "cluster/replicate.eager-lock").path
                == "/v1/volumes/gv0/options/cluster/replicate.eager-lock")
        #expect(
            try Self.device("fd00::2", "/dev//disk/pci-0:1/").path
                == "/v1/devices/fd00%3A%3A2/dev/disk/pci-0%3A1")
    }

    /// Released versions of gd2-rest do not percent-decode the address.
    @Test func aPeersAddressIsNotEscaped() throws {
        #expect(try API.getPeer("fd00::2").path == "/v1/peers/fd00::2")
    }

    @Test(arguments: ["", ".", "..", "a/b", "a?b", "a b"])
    func invalidObjectNamesAreRefused(name: String) {
        #expect(throws: GD2Error.self) { try API.volumeInfo(name) }
        #expect(throws: GD2Error.self) { try API.getPeer(name) }
        #expect(throws: GD2Error.self) { try API.networkShow(name) }
        #expect(throws: GD2Error.self) { try API.jobShow(name) }
    }

    @Test(arguments: ["", ".", ".."])
    func namesCannotLeadToAnotherRoute(name: String) {
        #expect(throws: GD2Error.self) { try API.userDelete(name) }
        #expect(throws: GD2Error.self) { try Self.device("h1", "/\(name)/") }
    }

    @Test func queriesKeepTheirOrderAndSkipNil() throws {
        let peers = API.getPeers().query("key", nil).query("value", "a&b ü").query("limit", "5")
        #expect(peers.path == "/v1/peers?value=a%26b%20%C3%BC&limit=5")
        let removal = try API.deletePeer("h1").query("force", "true")
        #expect(
            removal.query(dryRunParameter, "true").path == "/v1/peers/h1?force=true&dry-run=true")
    }
}
