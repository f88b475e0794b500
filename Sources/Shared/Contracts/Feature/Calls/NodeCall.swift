import FoundationEssentials
public import GD2Error

/// A read-only call to gd2-brickd.
public typealias NodeQuery<Argument: Codable & Sendable, Answer: Codable & Sendable> =
    NodeCall<CallKind.Query, Argument, Answer>

/// A call to gd2-brickd that makes a change without journaling it, so it must be safe to repeat.
/// docs/security.md lists every action. To change a volume's bricks, use a ``StepAction``.
public typealias NodeAction<Argument: Codable & Sendable, Answer: Codable & Sendable> =
    NodeCall<CallKind.Action, Argument, Answer>

/// Identifies ``MountedWork`` that only gd2-brickd itself starts.
public typealias MountCall<Argument: Codable & Sendable, Answer: Codable & Sendable> =
    NodeCall<CallKind.Mount, Argument, Answer>

public enum CallKind {
    public enum Query: Sendable {}
    public enum Action: Sendable {}
    public enum Mount: Sendable {}
}

/// The programs that may make a call. Root may make any call.
public enum CallSource: Sendable {
    /// gd2-rest on any node. gd2-store relays calls from other nodes.
    case anyNode
    /// gd2-rest on the same node.
    case ownNode
    /// gd2-pmap on the same node, which forwards reports from GlusterFS processes.
    case pmap

    public var programs: Set<String> {
        switch self {
        case .anyNode: ["admin", "gd2-rest", "gd2-store"]
        case .ownNode: ["admin", "gd2-rest"]
        case .pmap: ["admin", "gd2-pmap"]
        }
    }
}

/// The name of a call, and the types that it sends and receives as JSON.
public struct NodeCall<Kind: Sendable, Argument: Codable & Sendable, Answer: Codable & Sendable>:
    Sendable
{
    /// For example `bitrot.scrub-status`. Nodes of different versions call each other, so a name
    /// must never change.
    public let name: String
    public private(set) var source = CallSource.anyNode
    /// Replaces gd2-rest's default timeout, for a call that is known to be slow.
    public private(set) var timeout: Duration?

    public init(_ name: String, timeout: Duration? = nil) {
        self.name = name
        self.timeout = timeout
    }

    public init(_ name: String, from source: CallSource) where Kind == CallKind.Action {
        self.name = name
        self.source = source
    }

    func argument(_ json: [UInt8]) throws(GD2Error) -> Argument {
        do { return try JSONDecoder().decode(Argument.self, from: Data(json)) } catch {
            throw GD2Error(.invalid, "cannot decode the arguments of \(name): \(error)")
        }
    }

    public func answer(_ json: [UInt8]) throws(GD2Error) -> Answer {
        do { return try JSONDecoder().decode(Answer.self, from: Data(json)) } catch {
            throw GD2Error(.internal, "cannot read the response to \(name): \(error)")
        }
    }

    public func encode(_ value: some Encodable) throws(GD2Error) -> [UInt8] {
        do { return Array(try JSONEncoder().encode(value)) } catch {
            throw GD2Error(.internal, "cannot encode the \(name) request or response: \(error)")
        }
    }
}

/// gd2-brickd's implementation of a query or an action.
public struct NodeHandler: Sendable {
    public let name: String
    public let source: CallSource
    private let body: @Sendable ([UInt8], any NodeTools) async throws(GD2Error) -> [UInt8]

    public init<Kind, Argument, Answer>(
        _ call: NodeCall<Kind, Argument, Answer>,
        _ handle: @escaping @Sendable (Argument, any NodeTools) async throws(GD2Error) -> Answer
    ) {
        name = call.name
        source = call.source
        body = { json, node throws(GD2Error) in
            try call.encode(await handle(call.argument(json), node))
        }
    }

    /// Both the argument and the response are JSON.
    public func handle(
        _ argument: [UInt8], _ node: any NodeTools
    ) async throws(GD2Error) -> [UInt8] {
        try await body(argument, node)
    }
}
