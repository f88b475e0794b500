import Feature
import FeatureAPI
import GD2Error
import GlusterModel
import RESTAPI

enum ActivationRoutes {
    static let all: [FeatureRoute] = [
        route(
            API.snapshotActivate, .start, check: { try await $0.checkActivation(isForced: $1) },
            { try await $0.activate(for: $1) }),
        route(
            API.snapshotDeactivate, .stop,
            check: { change, _ in try await change.checkDeactivation() },
            { try await $0.deactivate(for: $1) }),
        API.snapshotStatus.read { call, core in
            try await named(call, core).status()
        },
    ]

    private static func named(_ call: RouteCall, _ core: any VolumeCore) async throws
        -> SnapshotChange
    {
        let (name, snapshot) = try await SnapshotRoutes.named(call, core)
        return SnapshotChange(snapshot, name, core)
    }

    private static func route(
        _ route: APIRoute<String, SnapActivateReq, SnapInfo>, _ action: PendingChange.Action,
        check: @escaping @Sendable (SnapshotChange, _ isForced: Bool) async throws -> Void,
        _ execute: @escaping @Sendable (SnapshotChange, RouteCall) async throws -> Void
    ) -> FeatureRoute {
        let result = action == .start ? "activated" : "deactivated"
        return route.change(
            plan: { body, call, core in
                let change = try await named(call, core)
                try await check(change, body.force == true)
                let notes = action == .start ? try await change.activationNotes() : []
                return DryRunInfo(
                    changes: [
                        PendingChange(
                            action, "snapshot/\(change.name)",
                            "snapshot \(change.name) would be \(result)")
                    ], notes: notes)
            },
            answer: { body, call, core in
                let change = try await named(call, core)
                try await check(change, body.force == true)
                try await execute(change, call)
                return try await SnapshotCatalog(core: core).info(change.snapshot, change.name)
            })
    }
}
