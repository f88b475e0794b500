import GD2Error
import GlusterModel
import HTTPTypes
import Hummingbird
import RESTAPI
import StoreAPI
import StoreMirror
import StoreSchema
import VolumeOptions

/// The routes of options: of volumes, of the cluster, and groups of them.
struct OptionRoutes: Sendable {
    let options: OptionChanges
    let volumes: VolumeChanges
    let opVersions: OpVersions
    let checkOptions: @Sendable (Volume, [String: String]) async throws -> Void

    var listed: [ListedRoute] { ofVolumes + ofCluster + groups }

    private var ofVolumes: [ListedRoute] {
        let path = "/v1/volumes/{volume}/options"
        return [
            .get("OptionCatalogue", "/v1/options") { _, _ in options.catalogue() },
            ListedRoute(
                name: "VolumeOptions", method: .post, path: path, request: VolOptionReq.self,
                response: VolumeInfo.self
            ) { request, context in
                let body = try await request.value(VolOptionReq.self)
                let volume = try await admitted(setting: body.options, context)
                let restart = try await options.set(body.options, of: volume, context.change())
                return try response(restart, context)
            }.planned { request, context in
                let body = try await request.value(VolOptionReq.self)
                return try await options.planSet(
                    body.options, of: admitted(setting: body.options, context))
            },
            ListedRoute(
                name: "VolumeReset", method: .delete, path: path, request: VolOptionResetReq.self,
                response: VolumeInfo.self, needsBody: false
            ) { request, context in
                let (names, force) = try await reset(request)
                let restart = try await options.reset(
                    names, of: admitted(resetting: names, force: force, context), force: force,
                    context.change())
                return try response(restart, context)
            }.planned { request, context in
                let (names, force) = try await reset(request)
                return try await options.planReset(
                    names, of: admitted(resetting: names, force: force, context), force: force)
            },
            .get("VolumeOptionsGet", path) { _, context in
                try options.list(volume(context).options, isGlobal: false)
            },
            .get("VolumeOptionGet", path + "/**") { _, context in
                try options.show(Self.name(context), volume(context).options, isGlobal: false)
            },
        ]
    }

    private var ofCluster: [ListedRoute] {
        let path = "/v1/cluster/options"
        return [
            ListedRoute(
                name: "SetClusterOptions", method: .post, path: path, request: VolOptionReq.self,
                response: [String: String].self
            ) { request, context in
                _ = try await volumes.fresh()
                return try Response.json(
                    await options.setCluster(
                        clusterWish(request), context.change()))
            }.planned { request, _ in
                let wish = try await clusterWish(request)
                return try await options.planSetCluster(wish, volumes.fresh().clusterOptions)
            },
            ListedRoute(
                name: "ResetClusterOptions", method: .delete, path: path,
                request: VolOptionResetReq.self, response: [String: String].self, needsBody: false
            ) { request, context in
                let (names, _) = try await reset(request)
                _ = try await volumes.fresh()
                return try Response.json(await options.resetCluster(names, context.change()))
            }.planned { request, _ in
                let (names, _) = try await reset(request)
                return try await options.planResetCluster(names, volumes.fresh().clusterOptions)
            },
            .get("GetClusterOption", path + "/**") { _, context in
                try await opVersions.completing([
                    options.show(
                        Self.name(context), volumes.current().clusterOptions, isGlobal: true)
                ])[0]
            },
            .get("GetClusterOptions", path) { _, _ in
                try await opVersions.completing(
                    options.list(volumes.current().clusterOptions, isGlobal: true))
            },
            .get("OpVersion", "/v1/cluster/op-version") { _, _ in try await opVersions.info() },
        ]
    }

    /// The options of a request, if all nodes and clients can follow them.
    private func clusterWish(_ request: Request) async throws -> [String: String] {
        let wish = try await request.value(VolOptionReq.self).options
        let wanted = ClusterOptions(try options.settingCluster(wish)([:]))
        if wanted.isMultiplexed || wanted.enforcesServerQuorum {
            try await volumes.gates.require(.clusterOptions)
        }
        if let opVersion = wanted.opVersion {
            try OpVersions.check(opVersion, await opVersions.info())
        }
        return wish
    }

    private var groups: [ListedRoute] {
        let path = "/v1/volumes/options-group"
        return [
            .get("OptionGroupList", path) { _, _ in try options.groups.list().map(\.info) },
            ListedRoute(
                name: "OptionGroupCreate", method: .post, path: path, request: OptionGroupInfo.self,
                response: OptionGroupInfo.self
            ) { request, context in
                let body = try await request.value(OptionGroupInfo.self)
                return try Response.json(
                    await options.groups.create(body, context.change()).info)
            }.planned { request, _ in
                let body = try await request.value(OptionGroupInfo.self)
                _ = try await volumes.fresh()
                return try options.groups.planCreate(body)
            },
            ListedRoute(
                name: "OptionGroupDelete", method: .delete, path: path + "/{group}", success: [204]
            ) { _, context in
                _ = try await volumes.fresh()
                try await options.groups.delete(
                    context.parameters.require("group"), context.change())
                return Response(status: .noContent)
            }.planned { _, context in
                _ = try await volumes.fresh()
                return try options.groups.planDelete(context.parameters.require("group"))
            },
        ]
    }

    /// The option that a path names; that of a `user.` may have letters that no URL has.
    private static func name(_ context: RESTContext) -> String {
        let path = context.parameters.getCatchAll().joined(separator: "/")
        var bytes: [UInt8] = []
        var rest = path.utf8[...]
        while let byte = rest.popFirst() {
            // RFC 3986, section 2.1; a % that is followed by something else is one.
            if byte == UInt8(ascii: "%"), rest.count >= 2,
                let coded = UInt8(String(Substring(rest.prefix(2))), radix: 16)
            {
                bytes.append(coded)
                rest.removeFirst(2)
            } else {
                bytes.append(byte)
            }
        }
        return String(decoding: bytes, as: UTF8.self)
    }

    /// The options that a request resets, nil for all of them, and whether protected ones too.
    private func reset(_ request: Request) async throws -> (names: [String]?, force: Bool) {
        let body = try await request.value(
            VolOptionResetReq.self, absent: VolOptionResetReq(all: true))
        // A body that names nothing may be a misspelt one: to take all back has to be said.
        guard body.all == true || body.options?.isEmpty == false else {
            throw GD2Error(.invalid, "no options given: name options, or set all to true")
        }
        return (body.all == true ? nil : body.options, body.force ?? false)
    }

    private func volume(_ context: RESTContext) throws -> Volume {
        try volumes.volume(context.parameters.require("volume"), in: volumes.current())
    }

    /// For a change.
    private func fresh(_ context: RESTContext) async throws -> Volume {
        try await volumes.volume(context.parameters.require("volume"), in: volumes.fresh())
    }

    /// The volume as it is now. A header names `keys`, which wait for a restart of its bricks.
    private func response(_ keys: [String], _ context: RESTContext) throws -> Response {
        var response = try Response.json(
            VolumeShapes(state: volumes.current()).info(volume(context)))
        for (name, value) in OptionChanges.restartHeader(keys) {
            if let name = HTTPField.Name(name) { response.headers[name] = value }
        }
        return response
    }

    /// Returns the volume if all features accept `changes`.
    private func admitted(
        setting changes: [String: String], _ context: RESTContext
    ) async throws -> Volume {
        let volume = try await fresh(context)
        let after = try options.setting(changes, of: volume)(volume).options
        try await opVersions.check(after, of: volume, options.table)
        try await checkOptions(volume, after)
        return volume
    }

    private func admitted(
        resetting names: [String]?, force: Bool, _ context: RESTContext
    ) async throws -> Volume {
        let volume = try await fresh(context)
        let after = try options.resetting(names, of: volume, force: force)(volume).options
        try await checkOptions(volume, after)
        return volume
    }
}
