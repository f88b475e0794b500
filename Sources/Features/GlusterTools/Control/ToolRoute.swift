import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI

extension ControlPart {
    static let glusterTools = ControlPart(
        .glusterTools, dependents: nil, credentials: GlusterfindCredentials(),
        routes: [ToolRoute.route])
}

enum ToolRoute {
    static let route = API.glusterToolRun.change(
        plan: { _, _, _ in
            throw GD2Error(.invalid, "\"gluster system::\" commands do not support dry runs")
        },
        answer: { body, call, core in try await run(body.id, call, core) })

    private static func run(_ id: String, _ call: RouteCall, _ core: any VolumeCore) async throws
        -> [ToolOutput]
    {
        let own = try await core.peer("localhost").id
        guard let signed = try await core.perform(ToolCalls.sign, id, on: [own])[own]?.get() else {
            throw GD2Error(.unavailable, "gd2-brickd on this node did not respond")
        }
        let command = try ToolCommand(signed.arguments)
        let change = BrokerChange(command)
        try await change?.check(core)
        let nodes = try await core.peers().filter { !$0.value.isWitness }.keys
        let results = await Self.results(of: signed.message, on: Set(nodes), core)
        let required = results.filter { peer, result in
            guard case .failure(let error) = result, peer != own else { return true }
            let isUnreachable = error.code == .unavailable || error.code == .timedOut
            return !(isUnreachable && command.skipsUnreachableNodes)
        }
        try core.requireAll(required, or: "the command failed on some nodes")
        let outputs = results.map { peer, result in
            ToolOutput(node: core.peerName(peer), output: try? result.get())
        }
        if ToolRunReq.printsKeys(signed.arguments) {
            for message in outputs.compactMap(\.output) {
                let collected = await core.perform(ToolCalls.collect, message, on: [own])
                try core.requireAll(
                    collected, or: "cannot verify the SSH public keys that a node returned")
            }
        }
        // The tool's program exits with 0 even if it fails (cliutils.py, `node_output_notok`).
        if outputs.contains(where: { $0.output?.contains(#""ok": true"#) == true }) {
            try await change?.apply(call, core)
        }
        return outputs.sorted { $0.node < $1.node }
    }

    /// Repeats the call until the program has exited on every node.
    private static func results(of message: String, on nodes: Set<PeerID>, _ core: any VolumeCore)
        async -> [PeerID: Result<String, GD2Error>]
    {
        var results: [PeerID: Result<String, GD2Error>] = [:]
        var waiting = nodes
        for _ in 0..<ToolLimits.calls where !waiting.isEmpty {
            for (peer, answer) in await core.perform(ToolCalls.run, message, on: waiting) {
                switch answer {
                case .success(.running): continue
                case .success(.done(let output)): results[peer] = .success(output)
                case .failure(let error): results[peer] = .failure(error)
                }
                waiting.remove(peer)
            }
        }
        for peer in waiting {
            results[peer] = .failure(
                GD2Error(.conflict, "timed out waiting for the command, which is still running"))
        }
        return results
    }
}
