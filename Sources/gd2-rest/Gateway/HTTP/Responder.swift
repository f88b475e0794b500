import EventLoops
import GD2Error
import GlusterModel
import HTTPTypes
import Hummingbird
import HummingbirdCore
import Logging
import RESTAPI
import RESTControl
import StoreAPI
import StoreMirror

/// Authenticates and routes one request, and converts errors to GD2's format.
struct Responder: Sendable {
    let router: any HTTPResponder<RESTContext>
    let authorizer: Authorizer
    let mirror: StoreMirror
    let log: Logger
    private let timers = RequestTimers()

    init(
        router: any HTTPResponder<RESTContext>, authorizer: Authorizer, mirror: StoreMirror,
        log: Logger
    ) {
        self.router = router
        self.authorizer = authorizer
        self.mirror = mirror
        self.log = log
    }

    /// Paths that need no authentication, for load balancers and browsers.
    private static let open = Set(
        ["/ping", "/ready", "/version", "/endpoints"] + WebPage.files.keys)
    private static let requestID = HTTPField.Name("X-Request-Id")
    private static let revision = HTTPField.Name(revisionHeader)
    private static let viewAge = HTTPField.Name(viewAgeHeader)
    private static let laterEpoch = HTTPField.Name(laterEpochHeader)
    private static let clusterID = HTTPField.Name("X-Gluster-Cluster-Id")
    private static let peerID = HTTPField.Name("X-Gluster-Peer-Id")

    func respond(to request: Request, from caller: Caller) async -> Response {
        let id =
            Self.requestID.flatMap { request.headers[$0] }.flatMap(Self.acceptable) ?? Self.newID()
        let began = ContinuousClock.now
        let view = mirror.view
        var response: Response
        var caller = caller
        do {
            if !Self.open.contains(request.uri.path) {
                caller = try await authorizer.identify(caller, request)
            }
            response = try await answer(request, caller)
        } catch {
            response = Response.failure(
                GlusterD2Errors.applied(to: Self.failure(error), for: request))
        }
        // A read reports the view from its start, because it may or may not include later changes.
        // A change reports the view after it.
        let isRead = request.method == .get || request.method == .head
        decorate(&response, id, isRead ? view : mirror.view)
        let method = request.method.rawValue
        timers.record(ContinuousClock.now - began, method: method, status: response.status.code)
        // A flood of refused changes must not fill the log.
        let isQuiet = request.method == .get || response.status == .tooManyRequests
        log.log(
            level: isQuiet ? .debug : .notice, "request",
            metadata: [
                "method": "\(method)", "path": "\(request.uri.path)",
                "status": "\(response.status.code)", "caller": "\(caller.description)",
                "request": "\(id)",
            ])
        return response
    }

    private func answer(_ request: Request, _ caller: Caller) async throws -> Response {
        var context = RESTContext(source: RESTSource(logger: log, caller: caller))
        if caller.user != nil {
            context.currentGrant = { try await authorizer.identify(caller, request).grant }
        }
        let isHead = request.method == .head
        var head = request.head
        if isHead { head.method = .get }
        let routedRequest = Request(head: head, body: request.body)
        // A read runs on its connection's event loop. A change calls other daemons, so it runs on
        // the loop of those connections to avoid a hop for each call.
        let isRead = head.method == .get
        var response =
            isRead
            ? try await router.respond(to: routedRequest, context: context)
            : try await onEventLoop {
                try await router.respond(to: routedRequest, context: context)
            }
        // The router's own response for an unknown path is empty.
        if response.status == .notFound, response.headers[.contentType] == nil {
            throw GD2Error(.notFound, "path \(request.uri.path) does not exist")
        }
        if !caller.isLocal { response = try await Compression.applied(to: response, for: request) }
        // HEAD is GET without the body (RFC 9110, section 9.3.2).
        if isHead {
            response.body = ResponseBody(contentLength: response.body.contentLength) { writer in
                try await writer.finish(nil)
            }
        }
        return response
    }

    private func decorate(_ response: inout Response, _ id: String, _ view: MirrorView) {
        func set(_ name: HTTPField.Name?, _ value: String) {
            if let name { response.headers[name] = value }
        }
        set(Self.requestID, id)
        if let identity = view.identity {
            set(Self.clusterID, identity.cluster.description)
            set(Self.peerID, identity.peer.description)
            set(Self.revision, String(view.revision))
        }
        switch view.freshness {
        case .current: break
        case .stale(let age?): set(Self.viewAge, String(age.components.seconds))
        case .stale(nil): set(Self.viewAge, "unknown")
        }
        if let epoch = view.laterEpoch { set(Self.laterEpoch, "\(epoch)") }
    }

    static func failure(_ error: any Error) -> GD2Error {
        if let error = error as? HTTPError {
            return GD2Error(
                .init(httpStatus: error.status.code),
                error.body ?? (error.status == .notFound ? "no such path" : "\(error.status)"))
        }
        return GD2Error(converting: error)
    }

    private static func acceptable(_ id: String) -> String? {
        id.utf8.count <= 64 && id.utf8.allSatisfy { $0 > 0x20 && $0 < 0x7f } ? id : nil
    }

    private static func newID() -> String {
        // Foundation's UUID() opens /dev/urandom each time.
        var generator = SystemRandomNumberGenerator()
        return TransactionID(using: &generator).description
    }
}
