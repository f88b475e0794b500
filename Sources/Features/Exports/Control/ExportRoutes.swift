import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI

enum ExportRoutes {
    static let all = gateways + exports + users

    private static let gateways: [FeatureRoute] = [
        API.gatewayList.read { _, core in
            let (records, volumes) = try await current(core)
            return await GatewayState.all(records.sortedGateways, core).map {
                $0.info(records, volumes, core)
            }
        },
        API.gatewayGet.read { call, core in
            let (records, volumes) = try await current(core)
            return try await info(call.name, records, volumes, core)
        },
        API.gatewayCreate.changing(
            { change, request, _ in try await change.createGateway(request) },
            result: { try await gateway($0, $1) },
            location: { "/v1/gateways/\($0.name)" }),
        API.gatewayEdit.changing(
            { try await $0.editGateway($2.name, $1) }, result: { try await gateway($0, $1) }),
        API.gatewayMove.changing(
            { try await $0.moveGateway($2.name, $1) }, result: { try await gateway($0, $1) }),
        API.gatewayDelete.deleting { try $0.deleteGateway($1) },
    ]

    private static let exports: [FeatureRoute] = [
        API.exportList.read { _, core in
            let (records, volumes) = try await current(core)
            return try records.exports.values.sorted { $0.name < $1.name }.map {
                try $0.info(records, volumes)
            }
        },
        API.volumeExportedPaths.read { call, core in
            let volume = try await core.volume(call.volume)
            return try await ExportRecords(core).exports(of: volume).map {
                ExportedPath(name: "\($0.name)", path: "\($0.path)")
            }
        },
        API.exportGet.read { call, core in
            let (records, volumes) = try await current(core)
            return try records.export(call.name).info(records, volumes)
        },
        API.exportCreate.changing(
            { change, request, _ in try await change.createExport(request) },
            result: { try export($0, $1) },
            location: { "/v1/exports/\($0.name)" }),
        API.exportEdit.changing(
            { try await $0.editExport($2.name, $1) }, result: { try export($0, $1) }),
        API.exportDelete.deleting { try $0.deleteExport($1) },
    ]

    private static let users: [FeatureRoute] = [
        API.smbUserList.read { _, core in
            try await current(core).records.users.values.sorted { $0.name < $1.name }.map(\.info)
        },
        API.smbUserCreate.changing(
            { change, request, _ in try change.createUser(request) }, result: { try user($0, $1) }),
        API.smbUserEdit.changing({ try $0.editUser($2.name, $1) }, result: { try user($0, $1) }),
        API.smbUserGroups.changing(
            { try await $0.setGroups($2.name, $1) }, result: { try user($0, $1) }),
        API.smbUserDelete.deleting { try $0.deleteUser($1) },
    ]

    private static func current(_ core: any VolumeCore) async throws(GD2Error) -> (
        records: ExportRecords, volumes: ExportedVolumes
    ) {
        try await core.require(.exports)
        let stored = try await ExportRecords(core)
        let volumes = try await ExportedVolumes(of: stored, core)
        return (volumes.withCurrentNames(stored), volumes)
    }

    private static func info(
        _ name: String, _ records: ExportRecords, _ volumes: ExportedVolumes, _ core: any VolumeCore
    )
        async throws(GD2Error) -> GatewayInfo
    {
        await GatewayState.all([try records.gateway(name)], core)[0].info(records, volumes, core)
    }

    private static func gateway(_ name: String, _ done: ExportChange) async throws
        -> GatewayInfo
    {
        try await info(name, done.new, done.volumes, done.core)
    }

    private static func export(_ name: String, _ done: ExportChange) throws -> ExportInfo {
        var info = try done.new.export(name).info(done.new, done.volumes)
        info.notes = done.plan.notes.isEmpty ? nil : done.plan.notes
        return info
    }

    private static func user(_ name: String, _ done: ExportChange) throws -> SMBUserInfo {
        try done.new.user(name).info
    }
}

extension APIRoute {
    /// `result` gets the name of the object that was created or changed.
    fileprivate func changing(
        _ make: @escaping @Sendable (inout ExportChange, Body, RouteCall) async throws -> Void,
        result: @escaping @Sendable (String, ExportChange) async throws -> Answer,
        location: @escaping @Sendable (Answer) -> String? = { _ in nil }
    ) -> FeatureRoute where Body: Decodable {
        change(
            location: location,
            plan: { body, call, core in
                try await ExportChange.plan(core) { try await make(&$0, body, call) }
            },
            answer: { body, call, core in
                let done = try await ExportChange.apply(call, core) {
                    try await make(&$0, body, call)
                }
                return try await result(done.createdName?.key ?? call.name, done)
            })
    }

    fileprivate func deleting(
        _ make: @escaping @Sendable (inout ExportChange, String) throws -> Void
    )
        -> FeatureRoute where Body == Void, Answer == Void
    {
        change(
            plan: { call, core in try await ExportChange.plan(core) { try make(&$0, call.name) } },
            answer: { call, core in
                try await ExportChange.apply(call, core) { try make(&$0, call.name) }
            })
    }
}

extension RouteCall {
    fileprivate var name: String { parameters["name"] ?? "" }
}
