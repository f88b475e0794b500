import GD2Client
import GD2Error
import RESTAPI

extension CommonOptions {
    /// Waits for a volume's processes to apply its options. Warns about each process that has not
    /// applied them, and throws if one rejects them.
    package func confirmOptions(of name: String, expectsRestart: Bool = false) async throws {
        var problems: [VolfileProblem]
        do {
            problems = try await client.get(API.volfileProblems(name))
        } catch {
            // An older gd2-rest does not have the route.
            guard (error as? GD2Error)?.code != .notFound else { return }
            return writeError(
                "warning: cannot confirm that the options were applied; run glustercli doctor")
        }
        if expectsRestart { problems.removeAll { $0.kind == .needsRestart } }
        let rejected = problems.first { $0.kind == .rejected }
        for problem in problems where problem != rejected {
            writeError("warning: \(problem.message)")
        }
        guard let rejected else { return }
        throw GD2Error(
            .conflict,
            "the change to volume \(name) was saved, but \(rejected.message); "
                + "undo the change, or fix the problem and verify with glustercli doctor")
    }
}

extension APIRequest {
    /// The volume whose options the request changes, if any.
    var reconfiguredVolume: String? {
        let routes = [
            "VolumeOptions", "QuotaEnable", "QuotaDisable", "BitrotEnable", "BitrotDisable",
            "ProfileStart", "ProfileStop",
        ]
        let isHealSwitch =
            route.name == "SelfHeal" && (path.hasSuffix("enable") || path.hasSuffix("disable"))
        guard isHealSwitch || routes.contains(route.name) else { return nil }
        // These paths begin with /v1/volumes/VOLUME or /v1/quota/VOLUME.
        let parts = path.split(whereSeparator: { $0 == "/" || $0 == "?" })
        return parts.dropFirst(2).first.map { String($0) }
    }
}
