import Feature
import GD2Error
import GlusterModel
import RESTAPI
import StoreAPI
import StoreMirror
import StoreSchema
import VolumeOptions

/// The routes for volume options, cluster options and option groups.
struct OptionRoutes: Sendable {
    let options: OptionChanges
    let opVersions: OpVersions
    let admissions: Admissions
    private var cluster: ClusterAccess { options.cluster }

    var listed: [RouteHandler] { ofVolumes + ofCluster + groups }

    private var ofVolumes: [RouteHandler] {
        [
            .read(API.optionCatalogue) { _ in options.catalogue() },
            .change(API.volumeOptions, .inItsTxn) { body, call in
                try await options.planSet(body.options, of: admitted(setting: body.options, call))
            } reply: { body, call in
                let volume = try await admitted(setting: body.options, call)
                return try reply(await options.set(body.options, of: volume, call.change), call)
            },
            .change(API.volumeReset, .inItsTxn) { body, call in
                let (names, force) = try Self.reset(body)
                return try await options.planReset(
                    names, of: admitted(resetting: names, force: force, call), force: force)
            } reply: { body, call in
                let (names, force) = try Self.reset(body)
                let restart = try await options.reset(
                    names, of: admitted(resetting: names, force: force, call), force: force,
                    call.change)
                return try reply(restart, call)
            },
            .read(API.volumeOptionsGet) { call in
                try options.list(volume(call).options, isGlobal: false)
            },
            .read(API.volumeOptionGet) { call in
                try options.show(call["path"], volume(call).options, isGlobal: false)
            },
        ]
    }

    private var ofCluster: [RouteHandler] {
        [
            .change(API.setClusterOptions, .inItsTxn) { body, _ in
                try await planCluster(setting: clusterSpec(body))
            } answer: { body, call in
                _ = try await cluster.fresh()
                return try await changeCluster(setting: clusterSpec(body), call)
            },
            .change(API.resetClusterOptions, .inItsTxn) { body, _ in
                let (names, _) = try Self.reset(body)
                try await checkCluster(resetting: names)
                return try await options.planResetCluster(names, cluster.fresh().clusterOptions)
            } answer: { body, call in
                let (names, _) = try Self.reset(body)
                try await checkCluster(resetting: names)
                let stored = try await options.resetCluster(names, call.change)
                return cluster.reader.current.showing(stored)
            },
            .read(API.getClusterOption) { call in
                let shown = try cluster.current().shownClusterOptions
                let option = try options.show(call["path"], shown, isGlobal: true)
                return try await opVersions.completing(options.addingSpellings(to: [option]))[0]
            },
            .read(API.getClusterOptions) { _ in
                try await opVersions.completing(
                    options.addingSpellings(
                        to: options.list(cluster.current().shownClusterOptions, isGlobal: true)))
            },
            .read(API.opVersion) { _ in try await opVersions.info() },
        ]
    }

    /// Returns the request's options. Throws unless all nodes and clients support them.
    private func clusterSpec(_ body: VolOptionReq) async throws -> [String: String] {
        let spec = body.options
        let wanted = ClusterOptions(try options.settingCluster(spec)([:]))
        if wanted.isMultiplexed || wanted.enforcesServerQuorum {
            try await cluster.gates.require(.clusterOptions)
        }
        // An older gd2-rest would create open volumes.
        if wanted.defaultClients != nil { try await cluster.gates.require(.dependents) }
        if let opVersion = wanted.opVersion {
            try OpVersions.check(opVersion, await opVersions.info())
        }
        return spec
    }

    private var groups: [RouteHandler] {
        [
            .read(API.optionGroupList) { _ in try options.groups.list().map(\.info) },
            .change(API.optionGroupCreate, .inItsTxn) { body, _ in
                _ = try await cluster.fresh()
                return try options.groups.planCreate(body)
            } answer: { body, call in
                try await options.groups.create(body, call.change).info
            },
            .change(API.optionGroupDelete, .inItsTxn) { _, call in
                _ = try await cluster.fresh()
                return try options.groups.planDelete(call["group"])
            } answer: { _, call in
                _ = try await cluster.fresh()
                try await options.groups.delete(call["group"], call.change)
            },
        ]
    }

    /// Returns the options to reset (nil for all), and whether to include protected options.
    private static func reset(_ body: VolOptionResetReq) throws -> (names: [String]?, force: Bool) {
        // A body without options may have a misspelled field, so resetting all must be explicit.
        guard body.all == true || body.options?.isEmpty == false else {
            throw GD2Error(
                .invalid, "no options specified; list the options to reset, or set \"all\" to true")
        }
        return (body.all == true ? nil : body.options, body.force ?? false)
    }

    private func volume(_ call: APICall) throws -> Volume {
        try cluster.volume(call.volume, in: cluster.current())
    }

    /// Returns the volume from an up-to-date state, as a change requires.
    private func fresh(_ call: APICall) async throws -> Volume {
        try await cluster.volume(call.volume, in: cluster.fresh())
    }

    /// Responds with the updated volume. A header lists `keys`, which need a brick restart.
    private func reply(_ keys: [String], _ call: APICall) throws -> Reply<VolumeInfo> {
        var reply = try Reply(VolumePresenter(state: cluster.current()).info(volume(call)))
        reply.headers = OptionChanges.restartHeader(keys)
        return reply
    }

    /// Returns the volume if all features accept `changes`.
    private func admitted(
        setting changes: [String: String], _ call: APICall
    ) async throws -> Volume {
        let volume = try await fresh(call)
        let after = try options.setting(changes, of: volume)(volume).options
        try await opVersions.check(after, of: volume, options.table)
        if OptionTable.extendsGraphs(after) { try await cluster.gates.require(.extendedGraphs) }
        try await UserXlatorCheck(nodes: opVersions.nodes).requireInstalled(after, of: volume)
        try await ThrottleCheck(nodes: opVersions.nodes).requireCores(for: after, of: volume)
        try await admissions.review(.options(volume, after: after))
        return volume
    }

    private func admitted(
        resetting names: [String]?, force: Bool, _ call: APICall
    ) async throws -> Volume {
        let volume = try await fresh(call)
        let after = try options.resetting(names, of: volume, force: force)(volume).options
        try await admissions.review(.options(volume, after: after))
        return volume
    }
}
