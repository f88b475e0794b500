import BrickAPI
import Feature
import FoundationEssentials
import GD2Error
import GlusterModel
import SwiftProtobuf

/// Dispatches queries and actions by name.
struct NodeHandlers: Sendable {
    private let handlers: [String: NodeHandler]
    private let tools: any NodeTools
    private let currentPeer: @Sendable () -> PeerID?

    /// The names must be unique. `currentPeer` returns this node's ID in the latest view.
    init(
        _ handlers: [NodeHandler], tools: any NodeTools,
        currentPeer: @escaping @Sendable () -> PeerID? = { nil }
    ) {
        self.handlers = Dictionary(uniqueKeysWithValues: handlers.map { ($0.name, $0) })
        self.tools = tools
        self.currentPeer = currentPeer
    }

    /// A newer node may send an unknown call, and must then get a response that says so.
    func source(of name: String) -> CallSource { handlers[name]?.source ?? .anyNode }

    func reply(to request: Gd2_Brick_V1_AskRequest) async -> Gd2_Brick_V1_AskReply {
        guard let handler = handlers[request.question] else { return .with { $0.unknown = true } }
        let query = request.question
        do throws(GD2Error) {
            try Self.check(request.argument.count, Limits.callBytes, "the \(query) request")
            try checkPeer()
            let found = try await handler.handle(Array(request.argument), tools)
            try checkPeer()
            try Self.check(found.count, Limits.answerBytes, "the \(query) response")
            return .with { $0.answer = Data(found) }
        } catch { return Gd2_Brick_V1_AskReply(error) }
    }

    /// Under the node's former ID, a handler would find no bricks and report success.
    private func checkPeer() throws(GD2Error) {
        guard let peer = currentPeer(), peer != tools.peer else { return }
        throw GD2Error(.unavailable, "gd2-brickd is restarting with a new peer ID; try again")
    }

    private static func check(_ bytes: Int, _ limit: Int, _ what: String) throws(GD2Error) {
        guard bytes <= limit else {
            throw GD2Error(.tooLarge, "\(what) is too large (\(bytes) bytes, limit \(limit))")
        }
    }
}
