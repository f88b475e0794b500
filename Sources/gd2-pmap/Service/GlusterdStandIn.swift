import Formats
import GD2Error
import GlusterModel
import GlusterRPC

/// During an import, responds to the remaining glusterds on behalf of the one that ran on this
/// node. They then keep their server quorum, and cannot change volumes without this node.
struct GlusterdStandIn: Sendable {
    let volfiles: VolfileServer

    private static let refusal =
        "the configuration is frozen during the migration to gd2; see glustercli import status"

    /// If the DUMP response does not list this program, glusterd retries after 3 s.
    var handshake: RPCProgram {
        RPCProgram(
            PeerMessages.handshake, version: 1, name: "Gluster MGMT Handshake",
            procedures: [
                procedure(1, "VERSIONS") { own, _ in own.versions },
                procedure(2, "VERSIONS_ACK") { own, _ in own.versions },
            ])
    }

    var programs: [RPCProgram] {
        [
            handshake,
            RPCProgram(
                PeerMessages.friend, version: 2, name: "GlusterD svc peer",
                procedures: [
                    procedure(2, "FRIEND_ADD") { try $0.friendAdded(&$1) },
                    procedure(4, "FRIEND_UPDATE") { own, _ in own.friendUpdated },
                ]),
            RPCProgram(
                PeerMessages.management, version: 2, name: "GlusterD svc mgmt",
                procedures: [
                    procedure(3, "STAGE_OP") { try $0.staged(&$1) },
                    procedure(4, "COMMIT_OP") { try $0.committed(&$1) },
                ]),
            RPCProgram(
                PeerMessages.management, version: 3, name: "GlusterD svc mgmt v3",
                procedures: [
                    procedure(1, "LOCK") { try $0.locked(&$1) },
                    procedure(2, "PRE_VALIDATE") { try $0.staged(&$1) },
                    procedure(5, "POST_VALIDATE") { try $0.staged(&$1) },
                    procedure(6, "UNLOCK") { try $0.locked(&$1) },
                ]),
        ]
    }

    /// Nil without an import, and for hosts outside the cluster.
    func messages(for peer: RPCPeer) -> PeerMessages? {
        guard let own = volfiles.ownPeer(forServer: peer), let id = own.glusterdID,
            let opVersion = own.glusterdOpVersion
        else { return nil }
        return PeerMessages(id: id.bytes, opVersion: opVersion, refusal: Self.refusal)
    }

    private func procedure(
        _ number: UInt32, _ name: String,
        _ answer: @escaping @Sendable (PeerMessages, inout XDRReader) throws -> [UInt8]
    ) -> RPCProcedure {
        RPCProcedure(
            number, name,
            now: { call in
                guard let own = messages(for: call.connection.peer) else {
                    throw GD2Error(
                        .notAllowed,
                        "request refused: it came from a glusterd that is not a peer of this node"
                    )
                }
                return try answer(own, &call.arguments)
            })
    }
}
