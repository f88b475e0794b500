import CLICommands
import GD2Error

/// glusterd adds replicas to a set that is still healing, so scripts add one after another without
/// waiting. gd2 refuses until the set has healed, which takes seconds on a small volume.
enum HealWait {
    /// Repeats `change` while it is refused because of a running heal. A refused request has
    /// changed nothing.
    static func retrying(
        for limit: Duration = .seconds(30), pause: Duration = .seconds(1),
        _ change: () async throws -> Void
    ) async throws {
        try await Polling(limit: limit, pause: pause).retry(on: isHealing, change)
    }

    private static func isHealing(_ error: any Error) -> Bool {
        (error as? GD2Error)?.fields["waiting-for"] == "heal"
    }
}
