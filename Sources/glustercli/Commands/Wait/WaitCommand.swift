import ArgumentParser
import CLIClient
import GD2Error
import RESTAPI

struct WaitCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "wait", abstract: "Wait for a volume, a node or the cluster to reach a state.",
        discussion: """
            Example:
              glustercli wait volume gv0 --for healed --timeout 3600
              glustercli wait peer h2 --for online
              glustercli wait cluster --for healthy
            Volume states: started, stopped, online (all bricks are online), healed, deleted.
            Peer states: online, offline.
            Cluster states: writable (accepts configuration changes), healthy (glustercli doctor \
            finds no problems).
            The command keeps waiting if the object does not exist yet or is unreachable. If \
            --timeout expires, the exit status is 7.
            """)
    @OptionGroup var common: CommonOptions
    @Argument(
        help: "What to wait for: volume, peer or cluster.",
        completion: .list(WaitCondition.Kind.allCases.map(\.rawValue))) var kind: String
    @Argument(
        help: "The volume's or node's name.",
        completion: .live { arguments, client in
            try await arguments.contains("peer")
                ? client.names(in: API.getPeers()) : client.names(in: API.volumeList())
        }) var name: String?
    @Option(
        name: .customLong("for"), help: "The state to wait for.",
        completion: .list(Set(WaitCondition.all.map(\.name)).sorted())) var state: String

    private static let pause = Duration.seconds(1)
    /// A healthy gd2-rest can take this long, because it waits 10 s for a node.
    private static let slowResponse = Duration.seconds(15)

    func run() async throws {
        try await running {
            let condition = try condition()
            try checkName(condition.kind)
            let subject = name.map { "\(condition.kind) \($0)" } ?? "the cluster"
            let end = ContinuousClock.now + .seconds(common.timeout)
            var client = try common.client
            var earlier: String?
            while let blocker = try await blocker(condition, client) {
                // The timeout can cut the last request short, which says nothing about the state.
                let isCutShort = .now >= end && client.timeout < Self.slowResponse
                let reason = isCutShort ? earlier ?? blocker : blocker
                earlier = blocker
                guard .now + Self.pause < end else {
                    throw GD2Error(
                        .timedOut,
                        "\(subject) is still not \(condition.name) after \(common.timeout) s: "
                            + reason
                    )
                }
                client.timeout = end - .now
                try await Task.sleep(for: Self.pause)
            }
            try common.printOutcome("\(subject) is \(condition.name)")
        }
    }

    private func condition() throws(GD2Error) -> WaitCondition {
        let known = WaitCondition.all.filter { $0.kind.rawValue == kind.lowercased() }
        guard !known.isEmpty else {
            throw GD2Error(
                .invalid,
                "cannot wait for \"\(kind)\": unknown object type; "
                    + "expected volume, peer or cluster")
        }
        guard let found = known.first(where: { $0.name == state.lowercased() }) else {
            let valid = known.map(\.name).joined(separator: ", ")
            throw GD2Error(.invalid, "unknown \(kind) state \"\(state)\"; valid states: \(valid)")
        }
        return found
    }

    private func checkName(_ kind: WaitCondition.Kind) throws {
        switch (kind, name) {
        case (.volume, let name?): try checkVolumeName(name)
        case (.peer, let name?): _ = try API.getPeer(name)
        case (.cluster, nil): break
        case (.cluster, .some):
            throw GD2Error(.invalid, "\"glustercli wait cluster\" does not take a name argument")
        case (.volume, nil), (.peer, nil):
            throw GD2Error(.invalid, "specify the name of the \(kind) to wait for")
        }
    }

    private func blocker(_ condition: WaitCondition, _ client: APIClient) async throws -> String? {
        do { return try await condition.blocker(client, name ?? "") } catch let error as GD2Error
            where [.unavailable, .notFound].contains(ExitStatus(error.code))
        { return error.message }
    }
}
