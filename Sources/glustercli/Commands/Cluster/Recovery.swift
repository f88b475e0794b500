import CLIClient
import GD2Error
import RESTAPI

/// Plans a recovery, asks for confirmation and starts it.
struct Recovery {
    var snapshot: String?
    var common: CommonOptions

    func run(isDryRun: Bool) async throws {
        try common.refuseKey(
            because: "recovery replaces the store (etcd), where idempotency keys are saved")
        // Throws if recovery isn't possible, which avoids a pointless prompt.
        let plan = try await sending { try await common.client.dryRun($0) }
        if isDryRun { return try common.show(plan: plan) }
        if common.prompts { for change in plan.changes { writeError(change.text) } }
        for note in plan.notes { writeError(note) }
        let source = snapshot.map { "store snapshot \($0)" } ?? "this node's copy of the store"
        let condition =
            snapshot == nil
            ? "the other etcd voters are permanently lost"
            : "the other etcd voters are stopped or permanently lost"
        try common.confirm(
            "Recover the cluster from \(source)? Any newer configuration changes will be lost. "
                + "Continue only if \(condition)."
        )
        let outcome = try await sending { try await common.client.send($0).value }
        try render(outcome, as: common.output, names: [outcome.message]) { outcome.message + "\n" }
    }

    /// If the node does not have the snapshot, repeats the request with a copy of the local file.
    private func sending<Value>(
        _ send: (APIRequest<OutcomeInfo>) async throws -> Value
    ) async throws -> Value {
        do {
            return try await send(API.recover(body: RecoverReq(snapshot: snapshot)))
        } catch let error as GD2Error {
            guard let snapshot, common.endpoint.hasPrefix("unix:"),
                let directory = error.fields["import-directory"],
                let copy = try SnapshotCopy(of: snapshot, in: directory)
            else { throw error }
            defer { copy.remove() }
            return try await send(API.recover(body: RecoverReq(snapshot: copy.path)))
        }
    }
}
