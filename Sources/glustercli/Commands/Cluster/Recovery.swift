import CLIClient
import RESTAPI

/// Plans a recovery, asks for confirmation and starts it.
struct Recovery {
    var snapshot: String?
    var common: CommonOptions

    func run(isDryRun: Bool) async throws {
        try common.refuseKey(
            because: "recovery replaces the store (etcd), where idempotency keys are saved")
        let request = API.recover(body: RecoverReq(snapshot: snapshot))
        if isDryRun { return try await common.plan(request) }
        // Throws if recovery isn't possible, which avoids a pointless prompt.
        for note in try await common.client.dryRun(request).notes { writeError(note) }
        let source = snapshot.map { "store snapshot \($0)" } ?? "this node's copy of the store"
        let condition =
            snapshot == nil
            ? "the other etcd voters are permanently lost"
            : "the other etcd voters are stopped or permanently lost"
        try common.confirm(
            "Recover the cluster from \(source)? Any newer configuration changes will be lost. "
                + "Continue only if \(condition)."
        )
        let outcome = try await common.client.send(request).value
        try render(outcome, as: common.output, names: [outcome.message]) { outcome.message + "\n" }
    }
}
