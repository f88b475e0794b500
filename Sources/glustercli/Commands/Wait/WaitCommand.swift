import ArgumentParser
import CLIClient
import GD2Error
import RESTAPI

struct WaitCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "wait", abstract: "Wait until a volume, a node or the cluster is in a state.",
        discussion: """
            Example:
              glustercli wait volume gv0 --for healed --timeout 3600
              glustercli wait peer h2 --for online
              glustercli wait cluster --for healthy
            A volume can be started, stopped, online (all its bricks), healed or deleted; a peer \
            online or offline; the cluster writable or healthy (doctor finds nothing). It also \
            waits for what does not exist or answer yet. After --timeout, the exit status is 7.
            """)
    @OptionGroup var common: CommonOptions
    @Argument(
        help: "volume, peer or cluster.",
        completion: .list(WaitCondition.Kind.allCases.map(\.rawValue))) var kind: String
    @Argument(
        help: "The volume's or node's name.",
        completion: .live { words, client in
            try await client.names(at: words.contains("peer") ? "/v1/peers" : "/v1/volumes")
        }) var name: String?
    @Option(
        name: .customLong("for"), help: "The state to wait for.",
        completion: .list(Set(WaitCondition.all.map(\.name)).sorted())) var state: String

    private static let pause = Duration.seconds(1)

    func run() async throws {
        try await running {
            let condition = try condition()
            let (path, subject) = (
                try path(condition.kind), name.map { "\(condition.kind) \($0)" } ?? "the cluster"
            )
            let end = ContinuousClock.now + .seconds(common.timeout)
            var client = try common.client
            while let obstacle = try await Self.obstacle(condition, client, path) {
                guard .now + Self.pause < end else {
                    throw GD2Error(
                        .timedOut,
                        "\(subject) is not \(condition.name) after \(common.timeout) s: \(obstacle)"
                    )
                }
                client.timeout = end - .now
                try await Task.sleep(for: Self.pause)
            }
            if common.output == .table { try write("\(subject) is \(condition.name)\n") }
        }
    }

    private func condition() throws(GD2Error) -> WaitCondition {
        let known = WaitCondition.all.filter { $0.kind.rawValue == kind.lowercased() }
        guard !known.isEmpty else {
            throw GD2Error(.invalid, "cannot wait for \"\(kind)\"; use volume, peer or cluster")
        }
        guard let found = known.first(where: { $0.name == state.lowercased() }) else {
            let valid = known.map(\.name).joined(separator: ", ")
            throw GD2Error(.invalid, "unknown state \(state); valid states of a \(kind): \(valid)")
        }
        return found
    }

    private func path(_ kind: WaitCondition.Kind) throws(GD2Error) -> String {
        switch (kind, name) {
        case (.volume, let name?): try RoutePath.volume(name)
        case (.peer, let name?): try RoutePath.peer(name)
        case (.cluster, nil): "/v1/cluster"
        case (.cluster, .some): throw GD2Error(.invalid, "the cluster has no name: leave it out")
        case (.volume, nil), (.peer, nil): throw GD2Error(.invalid, "name the \(kind) to wait for")
        }
    }

    private static func obstacle(_ condition: WaitCondition, _ client: APIClient, _ path: String)
        async throws -> String?
    {
        do { return try await condition.obstacle(client, path) } catch let error as GD2Error
            where [.unavailable, .notFound].contains(ExitStatus(error.code))
        { return error.message }
    }
}
