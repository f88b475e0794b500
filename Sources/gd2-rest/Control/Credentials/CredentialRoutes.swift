import Feature
import FoundationEssentials
import GD2Error
import RESTAPI
import StoreSchema

/// Lists, replaces and revokes credentials.
struct CredentialRoutes: Sendable {
    /// The plan of a change, and its outcome unless it was a dry run.
    struct Effects: Sendable {
        var plan = DryRunInfo(changes: [])
        var outcome = CredentialOutcome()

        mutating func note(_ text: String) {
            plan.notes.append(text)
            outcome.notes.append(text)
        }
    }

    static let name = "credentials"
    /// An older gd2-store would refuse the writes, and an older gd2-rest ignore the ledger.
    static let gate = FeatureGate("credentials", schema: 5)

    let inventory: CredentialInventory

    var part: ControlPart {
        let list = API.credentialList.read { _, _ in await inventory.info() }
        let theft = TheftResponse(inventory: inventory)
        let expose = API.credentialReportStolen.change(
            plan: { body, _, _ in try await theft.report(body, for: nil).plan },
            answer: { body, call, _ in try await theft.report(body, for: call).outcome })
        return ControlPart(
            Feature(name: Self.name, gate: Self.gate), dependents: nil,
            credentials: nil,
            routes: [
                list, route(API.credentialReplace, .replace), route(API.credentialRevoke, .revoke),
                expose,
            ])
    }

    private func route(
        _ route: APIRoute<Void, CredentialReq, CredentialOutcome>, _ action: CredentialChange.Action
    ) -> FeatureRoute {
        route.change(
            plan: { body, _, _ in try await run(action, body, for: nil).plan },
            answer: { body, call, _ in
                try await inventory.core.exclusively(Self.name) {
                    try await run(action, body, for: call).outcome
                }
            })
    }

    private func run(_ action: CredentialChange.Action, _ body: CredentialReq, for call: RouteCall?)
        async throws -> Effects
    {
        let isAll = body.exposed == true
        guard isAll == (body.name == nil), !isAll || action == .replace else {
            throw GD2Error(
                .invalid, "expected either a credential's name or, for a replacement, \"exposed\"")
        }
        if action == .replace, body.name != ClusterCACredentials.kind {
            try await TheftResponse(inventory: inventory).requireContained()
        }
        let force = body.force == true
        guard let name = body.name else { return await replaceExposed(force: force, for: call) }
        var effects = Effects()
        try await apply(action, to: name, force: force, for: call, &effects)
        return effects
    }

    private func replaceExposed(force: Bool, for call: RouteCall?) async -> Effects {
        let listing = await inventory.list(inventory.stored)
        let (ledger, now) = (inventory.ledger.current, Date.nowMs / 1_000)
        let exposed = listing.credentials.filter { $0.state(ledger, at: now).isUnsafe }
        // A CA goes first, because its certificates may give access to other credentials.
        let first: [Credential] = exposed.filter { $0.kind.hasSuffix("-ca") }
        let rest: [Credential] = exposed.filter { !$0.kind.hasSuffix("-ca") }
        var effects = Effects()
        effects.outcome.errors = listing.errors.map { "cannot list credentials: \($0.message)" }
        for credential in first + rest {
            guard credential.replacement == .builtIn, credential.progress == nil || force else {
                effects.note(
                    "\(credential) is still exposed; \(credential.advice): "
                        + credential.replaceCommand)
                continue
            }
            do {
                try await apply(.replace, to: credential.name, force: force, for: call, &effects)
            } catch { effects.outcome.errors.append(GD2Error(converting: error).message) }
        }
        effects.plan.notes += effects.outcome.errors
        return effects
    }

    private func apply(
        _ action: CredentialChange.Action, to name: String, force: Bool, for call: RouteCall?,
        _ effects: inout Effects
    ) async throws {
        let (credential, source) = try await inventory.find(name)
        try Self.requireBuiltIn(action, credential)
        if action == .revoke, credential.versions.isEmpty { return }
        let plan = try await source.apply(
            CredentialChange(action, credential, force: force), for: call, inventory.core)
        effects.plan.changes += plan.changes
        for note in plan.notes { effects.note(note) }
        if action == .replace, plan.notes.isEmpty, credential.progress == nil,
            let step = credential.elsewhere
        {
            effects.note("\(name): \(step)")
        }
        guard call != nil else { return }
        effects.outcome.changed.append(name)
        // During a replacement, the versions include the new one.
        if credential.progress == nil {
            try await inventory.local.updateLedger { $0.retire([credential]) }
        }
        let event = action == .replace ? "credential.replaced" : "credential.revoked"
        try await inventory.core.emit(
            [FeatureEvent(event, gluster: nil, data: ["name": name])], of: nil)
    }

    private static func requireBuiltIn(_ action: CredentialChange.Action, _ credential: Credential)
        throws(GD2Error)
    {
        let procedure: Credential.Procedure? =
            action == .replace ? credential.replacement : credential.revocation
        switch procedure {
        case .builtIn?: return
        case .command(let command)?:
            throw GD2Error(
                .invalid,
                "cannot \(action.rawValue) \(credential) with this command; run \(command)")
        case nil:
            throw GD2Error(
                .invalid,
                "cannot revoke \(credential): the cluster needs it; to invalidate its current "
                    + "value, run \(credential.replaceCommand)")
        }
    }
}
