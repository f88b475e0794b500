import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel

/// A validated request to create a session. Every node has reached the secondary volume.
struct SessionCreation {
    let volume: Volume
    let session: GeoSession
    /// Whether the secondary volume is known to be empty.
    private let isEmpty: Bool
    /// The ID of the secondary in the session that `force` replaces.
    private let replacedID: String?
    private let core: any VolumeCore

    /// `remoteID` comes from `gluster` or GD2's client, which query the secondary themselves and
    /// push the key only after they have created the session.
    init(_ spec: GeorepCreateReq, remoteID: String?, _ core: any VolumeCore) async throws(GD2Error)
    {
        self.core = core
        volume = try await core.startedVolume(spec.volume)
        try GeoSessions(of: volume).requireReadable(of: volume)
        if spec.isFailback == true, GeoSessions(of: volume).isPromoted != true {
            throw GD2Error(
                .conflict,
                "cannot fail back volume \(volume.name): no failover took place. To copy the "
                    + "whole volume to another site, create a geo-replication session to an "
                    + "empty volume"
            )
        }
        let port = spec.sshPort ?? 22
        guard 1...65_535 ~= port else {
            throw GD2Error(.invalid, "invalid ssh-port \(port): expected a number from 1 to 65535")
        }
        let remote = try RemoteAddress(
            user: spec.remoteUser ?? "root", host: spec.remoteHosts.first?.host ?? "",
            volume: spec.remoteVolume)
        let hosts = try spec.remoteHosts.map { host throws(GD2Error) in
            try RemoteAddress(user: remote.user, host: host.host, volume: remote.volume).host
        }
        let claimed = remoteID.flatMap { VolumeID($0) }.map { RemoteVolume(id: $0, hosts: hosts) }
        let found = try await Self.visit(
            remote, port: port, from: volume, withoutKey: claimed, core)
        guard found.id != "\(volume.id)" else {
            throw GD2Error(.invalid, "cannot geo-replicate volume \(volume.name) to itself")
        }
        guard found.isStarted else {
            throw GD2Error(
                .conflict,
                "secondary volume \(remote.volume) on \(remote.host) is not started; start it first"
            )
        }
        // The requested host comes first, because it is part of the session's name.
        let others = found.hosts.filter { $0 != remote.host }
        var session = GeoSession(
            user: remote.user, volume: remote.volume, volumeID: found.id,
            hosts: [remote.host] + others)
        session.isFailback = spec.isFailback
        let old = try Self.replaced(by: session, of: volume, isForced: spec.force == true)
        replacedID = old?.volumeID
        if let old, old.volumeID == found.id {
            (session.state, session.options, session.active) = (old.state, old.options, old.active)
            (session.isDiverged, session.resyncSeconds) = (old.isDiverged, old.resyncSeconds)
            session.firstIndexEnd = old.firstIndexEnd
            session.firstStartSeconds = old.firstStartSeconds
            // The session continues, so it must keep its sync time.
            isEmpty = false
        } else if spec.isFailback == true {
            guard found.isIndexed != false else {
                throw GD2Error(
                    .conflict,
                    "cannot fail back to \(remote.host)::\(remote.volume): that volume has never "
                        + "been geo-replicated, so it cannot be the original primary of volume "
                        + "\(volume.name); check the volume name"
                )
            }
            isEmpty = false
        } else {
            isEmpty = try await SecondaryContents.isEmpty(
                remote, for: volume, isForced: spec.force == true, core)
            if spec.force != true { try await SecondarySpace.check(remote, for: volume, core) }
        }
        if !isEmpty, GeoSessions(of: volume).diverged?.contains(found.id) == true {
            session.isDiverged = true
        }
        session.options["ssh-port"] = port == 22 ? nil : "\(port)"
        self.session = session
    }

    /// Returns the session with the same secondary volume or address. As in glusterd, `force`
    /// replaces that session, unless it is running and would get another address or volume
    /// (glusterd-geo-rep.c, `glusterd_op_stage_gsync_create`).
    private static func replaced(by new: GeoSession, of volume: Volume, isForced: Bool)
        throws(GD2Error) -> GeoSession?
    {
        let matches = GeoSessions(of: volume).all.filter {
            $0.volumeID == new.volumeID || $0.remote == new.remote
        }
        guard let old = matches.first else { return nil }
        let conflict = "volume \(volume.name) is already geo-replicated to \(old.remote)"
        guard isForced, matches.count == 1, old.isFailback != true, new.isFailback != true else {
            throw GD2Error(.conflict, conflict)
        }
        let isSame = old.volumeID == new.volumeID && old.remote == new.remote
        guard isSame || old.state == .created || old.state == .stopped else {
            throw GD2Error(.conflict, "\(conflict); stop that session first")
        }
        return old
    }

    /// Queries the secondary volume from every node, because each node must be able to reach it.
    private static func visit(
        _ remote: RemoteAddress, port: Int, from volume: Volume, withoutKey claimed: RemoteVolume?,
        _ core: any VolumeCore
    ) async throws(GD2Error) -> RemoteVolume {
        let visit = GeoCalls.Visit(
            volume: volume.id, address: "\(remote.user)@\(remote.host)::\(remote.volume)",
            port: port)
        let peers = Set(volume.topology.bricks.map(\.peer))
        var found: RemoteVolume?
        for (peer, answer) in await core.perform(GeoCalls.visit, visit, on: peers) {
            switch answer {
            case .success(let volume): found = volume
            case .failure(let error):
                // ssh has one exit status for all its failures.
                let isMissingKey = error.message.contains("Permission denied")
                if isMissingKey, let claimed {
                    found = found ?? claimed
                    continue
                }
                // Not `.unavailable`, because a retry would not help.
                throw GD2Error(
                    .conflict,
                    "cannot query volume \(remote.volume) on \(remote.host) from "
                        + "\(core.peerName(peer)): \(error.message)"
                        + (isMissingKey
                            ? "; get the SSH public key with "
                                + "glustercli geo-replication key \(volume.name), "
                                + "then authorize it at the secondary site" : ""),
                    fields: isMissingKey ? ["reason": GeorepCreateReq.missingKey] : [:])
            }
        }
        guard let found else {
            throw GD2Error(.unavailable, "no node with a brick of volume \(volume.name) responded")
        }
        return found
    }

    func execute(for call: RouteCall) async throws(GD2Error) -> GeorepSession {
        if isEmpty { try await SyncTime.reset(of: session, on: volume, core) }
        try await core.setOptions(GeoSessions.volumeOptions, of: volume, for: call)
        if session.isFailback == true { try await Promotion.seed(session, of: volume, core) }
        let current = try await core.volume("\(volume.id)")
        var sessions = GeoSessions(of: current)
        if let replacedID { sessions.remove(secondary: replacedID, of: current) }
        if isEmpty { sessions.formerSecondaries?.removeAll { $0 == session.volumeID } }
        sessions.diverged?.removeAll { $0 == session.volumeID }
        sessions.all.append(session)
        let changed = try await core.setGeoSessions(sessions, of: current, for: call)
        let all = await SessionReport(changed, core).all()
        guard let made = all.last else {
            throw GD2Error(
                .conflict, "the geo-replication session was deleted while it was being created")
        }
        return made
    }
}
