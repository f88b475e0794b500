import GRPCCore
import GlusterModel
import LocalGRPC
import Logging
import StoreSchema
import Synchronization

/// Tracks the store's schema version and the builds of this node's programs, and decides which of
/// them may access the store's records.
final class SchemaGuard: Sendable {
    static let program = "gd2-store"

    private struct State {
        /// Nil until the schema version has been read in this run.
        var present: Int?
        /// The builds that this node's other programs have reported in this run.
        var programs: [String: BuildReport] = [:]
        var refused: Set<String> = []
    }

    let build: SuiteBuild
    /// A witness does not need to run any other gd2 program.
    private let isWitness: Bool
    let log: Logger
    private let state = Mutex(State())

    init(build: SuiteBuild, isWitness: Bool, log: Logger) {
        self.build = build
        self.isWitness = isWitness
        self.log = log
    }

    var version: String { build.version }
    var present: Int? { state.withLock { $0.present } }

    /// Whether the schema version is known. Waits briefly, because a node that has just joined has
    /// not read it yet.
    func isKnown() async -> Bool {
        for _ in 0..<Self.waits {
            if present != nil { return true }
            guard (try? await Task.sleep(for: .milliseconds(100))) != nil else { return false }
        }
        return present != nil
    }

    private static let waits = 100

    /// Why this build may not access the store's records. Nil if it may, or the schema is unknown.
    var refusal: String? {
        present.flatMap { build.report.refusal(of: Self.program, at: $0) }
    }

    /// Records the store's schema version. Each refusal is logged once.
    func take(present: Int) {
        state.withLock { $0.present = present }
        if let refusal, isNotable(refusal) {
            log.error("store schema is not supported", metadata: ["error": "\(refusal)"])
        }
    }

    /// Merges the builds reported in this run into `before`. A program that is not running keeps
    /// its previous build.
    func programs(before: [String: BuildReport]) -> [String: BuildReport] {
        guard !isWitness else { return [Self.program: build.report] }
        var programs = before.merging(state.withLock { $0.programs }) { _, new in new }
        programs[Self.program] = build.report
        return programs
    }

    /// The newest schema that every program seen in this run can read.
    var newest: Int { programs(before: [:]).values.map(\.newest).min() ?? SchemaPlan.first }

    /// Records the caller's build. Returns why it may not access the store's records, or nil.
    func refusal(of caller: LocalCaller) -> String? {
        if let refusal { return refusal }
        guard let reported = caller.build.flatMap(CallerBuild.init),
            reported.program != Self.program,
            caller.programs.contains(reported.program)
        else {
            // Root's etcdctl reports no build, and neither do builds that predate feature gates.
            guard !caller.programs.contains("admin"), let present else { return nil }
            return BuildReport(
                version: "(older version)", lowest: SchemaPlan.first,
                newest: SchemaPlan.newestUnreported
            ).refusal(of: caller.programs.sorted().joined(separator: ", "), at: present)
        }
        let present = state.withLock { state in
            state.programs[reported.program] = reported.report
            return state.present
        }
        guard let present, let refusal = reported.report.refusal(of: reported.program, at: present)
        else {
            return nil
        }
        if isNotable(refusal) {
            log.error(
                "rejected a gd2 program that does not support the store's schema version",
                metadata: ["program": "\(reported.program)", "error": "\(refusal)"])
        }
        return refusal
    }

    private func isNotable(_ refusal: String) -> Bool {
        state.withLock { $0.refused.insert(refusal).inserted }
    }
}

/// Blocks record access for programs that cannot read the store's schema, and for all local
/// programs if gd2-store itself cannot. All other calls pass through.
struct SchemaInterceptor: ServerInterceptor {
    let schema: SchemaGuard

    @concurrent func intercept<Input: Sendable, Output: Sendable>(
        request: StreamingServerRequest<Input>, context: ServerContext,
        next:
            @concurrent @Sendable (StreamingServerRequest<Input>, ServerContext) async throws ->
            StreamingServerResponse<Output>
    ) async throws -> StreamingServerResponse<Output> {
        let refusal = schema.refusal(of: context.localCaller)
        guard Self.isOfRecords(context.descriptor) else { return try await next(request, context) }
        if let refusal { throw RPCError(code: .failedPrecondition, message: refusal) }
        guard await schema.isKnown() else {
            throw RPCError(
                code: .unavailable,
                message: "gd2-store has not been able to read the store (etcd) since startup; "
                    + "try again, and if the error persists, see journalctl -u gd2-store")
        }
        return try await next(request, context)
    }

    /// etcd's services, and the mirrors' stream.
    private static func isOfRecords(_ method: MethodDescriptor) -> Bool {
        method.service.fullyQualifiedService.hasPrefix("etcdserverpb.")
            || method.service.fullyQualifiedService == "gd2.store.v1.Store"
                && method.method == "Changes"
    }
}
