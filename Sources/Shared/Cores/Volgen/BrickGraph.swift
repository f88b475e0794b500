import Formats
import GlusterModel
import VolumeOptions

extension GraphBuilder {
    /// The graph of one brick process: storage at the bottom, the server on top.
    mutating func addBrick(_ brick: Brick, release: GlusterRelease) {
        debugPositions = Self.brickDebugPositions
        addStorage(brick)
        if isOn("features.acl") { stack("features/access-control") }
        stack("features/locks")
        if release.hasSimpleQuota {
            stack("features/simple-quota") {
                if $1.volume.topology.subvolumes.count == 1 { $0["no-distribute"] = "true" }
            }
        }
        stack("features/worm")
        stack("features/read-only") { xlator, _ in xlator["read-only"] = "off" }
        if isShardedSnapshot, let at = xlators.lastIndex(where: { $0.type == "features/read-only" })
        {
            xlators[at]["read-only"] = "off"
        }
        stack("features/leases")
        stack("features/upcall")
        stack("performance/io-threads")
        stack("features/selinux")
        addMarker()
        stack("features/barrier")
        addIndex(brick)
        stack("features/quota") {
            $0["volume-uuid"] = $1.name
            $0["server-quota"] = $1.isOn("features.quota") ? "on" : "off"
        }
        addCompression(mode: "server")
        if isOn("features.tag-namespaces") { stack("features/namespace") }
        if isOn("features.sdfs") {
            stack("features/sdfs") { xlator, _ in xlator["pass-through"] = "false" }
        }
        stack(named: brick.path.description, "debug/io-stats") {
            $0["unique-id"] = brick.path.description
            $0["volume-id"] = $1.volume.id.description
            $1.applyLogging("brick", to: &$0)
        }
        for xlator in UserXlator.all(in: volume.options) { insert(xlator) }
        addServer(brick)
    }

    /// Unlike glusterd, keeps io-stats on top, because it has the name by which the server and
    /// gd2-brickd find the brick.
    private mutating func insert(_ user: UserXlator) {
        let higher = UserXlator.positions.drop { $0 != user.position }.dropFirst()
        let next = xlators.firstIndex { xlator in
            !xlator.type.hasPrefix("user/") && higher.contains { xlator.type.hasSuffix("/" + $0) }
        }
        let index = next ?? xlators.count - 1
        var xlator = Xlator(
            "\(name)-user-\(user.name)", user.type, subvolumes: xlators[index].subvolumes)
        for (option, value) in user.options.sorted(by: { $0.key < $1.key }) {
            xlator[option] = value
        }
        xlators[index].subvolumes = [xlator.name]
        xlators.insert(xlator, at: index)
    }

    private mutating func addStorage(_ brick: Brick) {
        let path = brick.path.description
        var posix = Xlator("\(name)-posix", "storage/posix")
        posix["directory"] = path
        posix["volume-id"] = volume.id.description
        if isOn("features.quota") || isOn("features.trash") {
            posix["update-link-count-parent"] = "on"
        }
        posix["fips-mode-rchecksum"] = set("storage.fips-mode-rchecksum")
        posix["shared-brick-count"] = String(context.sharedBrickCounts[brick.index] ?? 0)
        applyMap(to: &posix)
        add(posix)
        if brick.isArbiter { stack("features/arbiter") }
        stack("features/trash") { trash, _ in
            trash["trash-dir"] = ".trashcan"
            trash["brick-path"] = path
            trash["trash-internal-op"] = "off"
        }
        let isBitrot = isOn("features.bitrot")
        stack("features/changelog") { changelog, _ in
            changelog["changelog-brick"] = path
            changelog["changelog-dir"] = path + "/.glusterfs/changelogs"
            changelog["changelog-notification"] = isBitrot ? "on" : "off"
        }
        stack("features/bitrot-stub") { stub, _ in
            stub["export"] = path
            stub["bitrot"] = isBitrot ? "on" : "disable"
        }
    }

    private var volumeDirectory: String {
        let directory = context.snapshot.map { "snaps/\($0.name)" } ?? "vols"
        return "\(context.workingDirectory)/\(directory)/\(name)"
    }

    private mutating func addMarker() {
        stack("features/marker") {
            $0["volume-uuid"] = $1.volume.id.description
            $0["timestamp-file"] = "\($1.volumeDirectory)/marker.tstamp"
            $0["quota-version"] = String($1.context.quotaVersion)
        }
    }

    private mutating func addIndex(_ brick: Brick) {
        stack("features/index") {
            $0["index-base"] = brick.path.description + "/.glusterfs/indices"
            switch $1.volume.topology.layout {
            case .distribute, .replicate:
                $0["xattrop-dirty-watchlist"] = "trusted.afr.dirty"
                $0["xattrop-pending-watchlist"] = "trusted.afr.\($1.name)-"
            case .disperse: $0["xattrop64-watchlist"] = "trusted.ec.dirty"
            }
        }
    }

    /// A brick with a second listener has two servers on one stack. GlusterFS applies what changes
    /// at run time to the last one, and its `auth` options to both (glusterfsd.c,
    /// `copy_opts_to_child`).
    mutating func addServer(_ brick: Brick) {
        stack("protocol/server") { $1.build(&$0, for: brick) }
        guard context.tls.isBricks else { return }
        var encrypted = xlators.removeLast()
        var clear = encrypted
        clear.name = name + Self.clearServer
        clear["transport.socket.ssl-enabled"] = "off"
        encrypted["transport.socket.ssl-enabled"] = "on"
        if let directory = context.tls.certificates, set("ssl.ca-list") == nil,
            set("ssl.crl-path") == nil
        {
            encrypted["transport.socket.ssl-crl-path"] = directory + "/crl"
        }
        applyCertificate(to: &encrypted)
        xlators += [clear, encrypted]
    }

    /// Uses the node's certificate, unless the volume's options specify another.
    func applyCertificate(to xlator: inout Xlator) {
        guard let directory = context.tls.certificates else { return }
        for (option, file) in [
            ("ssl-own-cert", "pem"), ("ssl-private-key", "key"), ("ssl-ca-list", "ca"),
        ] where xlator["transport.socket.\(option)"] == nil {
            xlator["transport.socket.\(option)"] = "\(directory)/glusterfs.\(file)"
        }
    }

    /// The prefix of a node's name in its certificate. Client names cannot contain a colon.
    public static let serverPrefix = "gd2:"

    /// The name suffix of the plaintext server xlator, on bricks that also have a TLS server.
    public static let clearServer = "-clear-server"

    private func build(_ server: inout Xlator, for brick: Brick) {
        let path = brick.path.description
        server["transport-type"] = "tcp"
        applyTLS(to: &server)
        if let family = set("transport.address-family") {
            server["transport.address-family"] = family
        }
        applyLogin(for: path, to: &server)
        applyAccess(for: path, isDaemon: false, to: &server)
    }
}
