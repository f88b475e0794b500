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
        let deadline = ContinuousClock.now + limit
        while true {
            do {
                return try await change()
            } catch let error as GD2Error where error.fields["waiting-for"] == "heal" {
                guard ContinuousClock.now < deadline else { throw error }
            }
            try await Task.sleep(for: pause)
        }
    }
}
