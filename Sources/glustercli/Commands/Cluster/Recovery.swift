import CLIClient
import RESTAPI

/// Plans a recovery, asks for confirmation and starts it.
struct Recovery {
    var snapshot: String?
    var common: CommonOptions
    private let path = "/v1/cluster/recover"

    init(snapshot: String?, common: CommonOptions) {
        self.snapshot = snapshot
        self.common = common
    }

    func run(isDryRun: Bool) async throws {
        try common.refuseKey(because: "it replaces the store that would hold the key")
        let request = RecoverReq(snapshot: snapshot)
        if isDryRun { return try await common.plan("POST", path, request) }
        // Throws if recovery isn't possible, so that the question isn't asked in vain.
        let plan = try await common.client.send("POST", "\(path)?\(dryRunParameter)=true", request)
        for note in try APIClient.decode(DryRunInfo.self, plan.body).notes { writeError(note) }
        let source = snapshot.map { "snapshot \($0)" } ?? "this node's copy of the store"
        try common.confirm(
            "Recover the cluster from \(source)? Later changes are lost. The other voters must "
                + "never come back.")
        let answer = try await common.client.send("POST", path, request)
        let outcome = try APIClient.decode(OutcomeInfo.self, answer.body)
        try render(outcome, as: common.output, names: [outcome.message]) { outcome.message + "\n" }
    }
}
