import GD2Error
import RESTAPI
import Testing

@testable import CLICommands

@Suite struct PeerReplaceTests {
    @Test func bricksOfTheNodeAreFoundInAllVolumes() {
        let volumes = ["gv1", "gv0"].map { name in
            let bricks = ["7", "8"].map { peer in
                BrickInfo(
                    id: peer + name, path: "/b/\(name)", volumeID: name, volumeName: name,
                    peerID: peer, host: "h" + peer, type: .brick)
            }
            return VolumeInfo(
                id: name, name: name, type: .replicate, state: .started,
                subvols: [Subvol(name: name, type: .replicate, bricks: bricks)])
        }
        let found = NodeReplacement.bricks(of: "8", in: volumes)
        #expect(found.map(\.volumeName) == ["gv0", "gv1"])
    }

    private func find(
        _ old: String, _ new: String, _ code: String?, among peers: [String: Bool]
    ) async throws -> NodeReplacement {
        try await NodeReplacement(old, new, code: code) { name in
            peers[name].map { isOnline in
                PeerInfo(
                    id: name, name: name, peerAddresses: [], clientAddresses: [], online: isOnline,
                    metadata: [:])
            }
        }
    }

    @Test func swappedArgumentsDoNotRemoveTheHealthyNode() async throws {
        let peers = ["h3": false, "h4": true]
        let error = await #expect(throws: GD2Error.self) {
            try await find("h4", "h3", nil, among: peers)
        }
        #expect(error?.message.hasSuffix("peer replace h3 h4") == true)
        #expect(try await find("h3", "h4", nil, among: peers).new?.name == "h4")
    }

    /// Clients use a running node's name to find its bricks.
    @Test func onlyAnOfflineNodesNameCanBeReused() async throws {
        let other = try await find("h3", "h5", "code", among: ["h3": true])
        #expect(other.new == nil && !other.isNameTaken)
        let same = try await find("h3", "h3", "code", among: ["h3": false])
        #expect(same.new == nil && same.isNameTaken)
        await #expect(throws: GD2Error.self) {
            try await find("h3", "h3", "code", among: ["h3": true])
        }
        await #expect(throws: GD2Error.self) {
            try await find("h3", "h3", nil, among: ["h3": false])
        }
    }

    @Test func anInterruptedReplacementContinues() async throws {
        let renamed = try await find("h3", "h3", "code", among: ["h3-replaced": false])
        #expect(renamed.old.name == "h3-replaced" && renamed.new == nil && !renamed.isNameTaken)
        let added = try await find("h3", "h3", nil, among: ["h3-replaced": false, "h3": true])
        #expect(added.old.name == "h3-replaced" && added.new?.name == "h3")
    }
}
