import Feature
import GD2Error
import GlusterModel
import RESTAPI
import StoreAPI
import StoreMirror
import StoreSchema
import VolumeOptions

/// Determines which op-version the nodes and their clients support.
struct OpVersions: Sendable {
    let cluster: ClusterAccess
    let nodes: NodeBricks

    func info() async throws -> OpVersionInfo {
        let state = try cluster.current()
        async let installed = installed(state, within: Limits.callTimeout)
        var clients: Set<OpVersionInfo.Holder> = []
        for (peer, answer) in await nodes.query(OpVersionCalls.clients, true, on: servers(state)) {
            clients.formUnion(
                (try? answer.get()) ?? [.init(name: nodes.name(of: peer), opVersion: nil)])
        }
        return OpVersionInfo(
            set: ClusterOptions(state.clusterOptions).opVersion,
            holders: Array(clients.union(await installed)))
    }

    /// Throws if any node or client does not support `wanted`, and names them. Lowering is always
    /// safe.
    static func check(_ wanted: Int, _ info: OpVersionInfo) throws(GD2Error) {
        // GlusterFS op-versions jump from 4 to 30501 (globals.h).
        guard !(5..<30_501).contains(wanted) else {
            throw GD2Error(
                .invalid,
                "invalid op-version \(wanted): expected a number such as 100000 for GlusterFS 10, "
                    + "or 110000 for GlusterFS 11")
        }
        let behind = info.holders.filter { $0.opVersion ?? 0 < wanted }
        guard wanted > info.current ?? 0, !behind.isEmpty else { return }
        throw GD2Error(
            .conflict,
            "cannot set the op-version to \(wanted): \(list(behind)); upgrade GlusterFS on those "
                + "hosts first (see glustercli cluster op-version for the full list)"
        )
    }

    /// Throws if a changed option is too new for a node or a client. Without a stored op-version,
    /// nothing else would catch that in the middle of an upgrade.
    func check(_ options: [String: String], of volume: Volume, _ table: OptionTable) async throws {
        let newer = options.filter { volume.options[$0.key] != $0.value }.keys.sorted()
            .compactMap(table.entry).filter { $0.opVersion > GlusterRelease.v10.opVersion }
        guard !newer.isEmpty else { return }
        let holders = try await info().holders
        for entry in newer {
            let behind = holders.filter {
                $0.opVersion ?? 0 < entry.opVersion
                    && ($0.volume == nil || entry.isClientSide && $0.volume == "\(volume.name)")
            }
            guard behind.isEmpty else {
                throw GD2Error(
                    .conflict,
                    "cannot set \(entry.key): it requires op-version \(entry.opVersion), but "
                        + "\(Self.list(behind)); upgrade GlusterFS on those hosts first"
                )
            }
        }
        try await cluster.gates.require(.gluster11Options)
    }

    private static func list(_ holders: [OpVersionInfo.Holder]) -> String {
        holders.prefix(Limits.holdersNamed).map { holder in
            (holder.volume.map { "client \(holder.name) of volume \($0)" } ?? "node \(holder.name)")
                + (holder.opVersion.map { " supports only \($0)" } ?? " is unreachable")
        }.joined(separator: ", ")
    }

    /// Fills in the two options that default to the highest op-version that all nodes support.
    func completing(_ options: [VolumeOptionInfo]) async throws -> [VolumeOptionInfo] {
        let keys = [ClusterOptions.opVersionKey, ClusterOptions.maxOpVersionKey]
        guard options.contains(where: { keys.contains($0.name) }),
            let highest = try await installed(cluster.current(), within: nodes.local.waits.read)
                .compactMap(\.opVersion).min()
        else { return options }
        return options.map { option in
            guard keys.contains(option.name) else { return option }
            var option = option
            option.defaultValue = "\(highest)"
            if !option.modified { option.value = option.defaultValue }
            return option
        }
    }

    func installed(_ state: ClusterState, within limit: Duration) async -> [OpVersionInfo
        .Holder]
    {
        await nodes.query(OpVersionCalls.installed, true, on: servers(state), within: limit).map {
            OpVersionInfo.Holder(name: nodes.name(of: $0.key), opVersion: try? $0.value.get())
        }
    }

    func servers(_ state: ClusterState) -> Set<PeerID> {
        Set(state.peers.values.filter { !$0.isWitness }.map(\.id))
    }
}

extension OptionTable {
    /// Throws if one of these options is newer than the cluster's op-version.
    func checkOpVersion(of keys: some Sequence<String>, _ state: ClusterState) throws(GD2Error) {
        guard let current = ClusterOptions(state.clusterOptions).opVersion,
            let newer = keys.sorted().compactMap(entry).first(where: { $0.opVersion > current })
        else { return }
        throw GD2Error(
            .conflict,
            "option \(newer.key) requires op-version \(newer.opVersion), "
                + "but the cluster's op-version is \(current); raise it with "
                + "glustercli volume set all cluster.op-version \(newer.opVersion)"
        )
    }
}
