import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel

/// A session that can be made: the other site's volume answered each node.
struct SessionCreation {
    let volume: Volume
    let session: GeoSession
    /// Whether the other volume is known to be empty.
    private let isEmpty: Bool
    private let core: any VolumeCore

    /// `remoteID`: GD2's client asks the other site itself, and hands it the key only afterwards.
    init(_ wish: GeorepCreateReq, remoteID: String?, _ core: any VolumeCore) async throws(GD2Error)
    {
        self.core = core
        volume = try await core.startedVolume(wish.volume)
        try GeoSessions(of: volume).requireReadable(of: volume)
        if wish.isFailback == true, GeoSessions(of: volume).isPromoted != true {
            throw GD2Error(
                .conflict,
                "volume \(volume.name) has had no failover, so its changes are not known: copy it "
                    + "to an empty volume instead"
            )
        }
        let port = wish.sshPort ?? 22
        guard 1...65_535 ~= port else {
            throw GD2Error(.invalid, "ssh-port is \(port), not 1 to 65535")
        }
        let remote = try RemoteAddress(
            user: wish.remoteUser ?? "root", host: wish.remoteHosts.first?.host ?? "",
            volume: wish.remoteVolume)
        let hosts = try wish.remoteHosts.map { host throws(GD2Error) in
            try RemoteAddress(user: remote.user, host: host.host, volume: remote.volume).host
        }
        let claimed = remoteID.flatMap { VolumeID($0) }.map { RemoteVolume(id: $0, hosts: hosts) }
        let found = try await Self.visit(
            remote, port: port, from: volume, withoutKey: claimed, core)
        guard found.id != "\(volume.id)" else {
            throw GD2Error(.invalid, "volume \(volume.name) cannot be its own copy")
        }
        guard found.isStarted else {
            throw GD2Error(
                .conflict,
                "volume \(remote.volume) of \(remote.host) is not started: start it there")
        }
        if let old = GeoSessions(of: volume).all.first(where: { $0.volumeID == found.id }) {
            throw GD2Error(
                .conflict, "volume \(volume.name) is already geo-replicated to \(old.remote)")
        }
        if wish.isFailback == true {
            guard found.isIndexed != false else {
                throw GD2Error(
                    .conflict,
                    "cannot fail back to \(remote.host)::\(remote.volume): it has never been "
                        + "geo-replicated, so it is not the first site of volume \(volume.name); "
                        + "check the volume name")
            }
            isEmpty = false
        } else {
            isEmpty = try await SecondaryContents.isEmpty(
                remote, for: volume, isForced: wish.force == true, core)
            if wish.force != true { try await SecondarySpace.check(remote, for: volume, core) }
        }
        // The host that was named comes first: the session is called by it.
        let others = found.hosts.filter { $0 != remote.host }
        var session = GeoSession(
            user: remote.user, volume: remote.volume, volumeID: found.id,
            hosts: [remote.host] + others)
        if port != 22 { session.options["ssh-port"] = "\(port)" }
        session.isFailback = wish.isFailback
        self.session = session
    }

    /// Every node has to get there.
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
                let lacksKey = error.message.contains("Permission denied")
                if lacksKey, let claimed {
                    found = found ?? claimed
                    continue
                }
                // Not "unavailable": to try again would not help.
                throw GD2Error(
                    .conflict,
                    "\(core.peerName(peer)) cannot ask \(remote.host) for its volume "
                        + "\(remote.volume): \(error.message)"
                        + (lacksKey
                            ? ": it has to accept this volume's key "
                                + "(glustercli geo-replication key \(volume.name))" : ""))
            }
        }
        guard let found else {
            throw GD2Error(.unavailable, "no node of volume \(volume.name) answers")
        }
        return found
    }

    func carryOut(for call: RouteCall) async throws(GD2Error) -> GeorepSession {
        if isEmpty { try await SyncTime.reset(of: session, on: volume, core) }
        try await core.setOptions(GeoSessions.volumeOptions, of: volume, for: call)
        if session.isFailback == true { try await Promotion.seed(session, of: volume, core) }
        let current = try await core.volume("\(volume.id)")
        var sessions = GeoSessions(of: current)
        sessions.all.append(session)
        let changed = try await core.setGeoSessions(sessions, of: current, for: call)
        let all = await SessionReport(changed, core).all()
        guard let made = all.last else {
            throw GD2Error(.conflict, "the session was just deleted")
        }
        return made
    }
}
