public import Testing

/// Only a hang takes this long, however busy the host is.
private let hangLimit = Duration.seconds(120)

/// Polls until `condition` holds. Returns false if it still doesn't after two minutes.
public func eventually(_ condition: () async throws -> Bool) async throws -> Bool {
    let deadline = ContinuousClock.now + hangLimit
    while try await !condition() {
        guard ContinuousClock.now < deadline else { return false }
        try await Task.sleep(for: .milliseconds(2))
    }
    return true
}

/// Polls until `condition` holds. Fails and ends the test if it still doesn't after two minutes.
public func until(
    _ what: Comment? = nil, sourceLocation: SourceLocation = #_sourceLocation,
    _ condition: () async throws -> Bool
) async throws {
    let isReached = try await eventually(condition)
    try #require(isReached, what, sourceLocation: sourceLocation)
}

/// For a fake that never responds. Throws `CancellationError` when the task is cancelled.
public func hangUntilCancelled() async throws {
    while true { try await Task.sleep(for: .seconds(86_400)) }
}
