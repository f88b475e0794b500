import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI
import StoreSchema

/// A request to replace a node. A new machine takes over the ID of a node that is offline
/// (``MachineTakeover``). In every other case, the bricks move (``BrickHandover``).
struct ReplacementStart {
    static let route = API.peerReplace.change(
        plan: { request, call, core in try await ReplacementStart(request, call, core).plan() },
        answer: { request, call, core in
            try await ReplacementStart(request, call, core).start(for: call)
        })

    let old: Peer
    /// Nil until the machine has joined.
    let new: Peer?
    let keepsID: Bool
    private let isOffline: Bool
    private let codeChecksum: UInt32?
    private let request: PeerReplaceReq
    private let core: any VolumeCore

    init(_ request: PeerReplaceReq, _ call: RouteCall, _ core: any VolumeCore) async throws {
        do throws(GD2Error) { try await core.require(.dependents) } catch {
            guard error.code == .conflict else { throw error }
            throw GD2Error(
                .conflict, error.message, fields: [PeerReplaceReq.needsUpgradeField: "true"])
        }
        let (name, newName) = (call.parameters["peer"] ?? "", request.replacement)
        var new = try await Self.find(newName, core)
        // An interrupted command of an older glustercli may have renamed the node.
        var found = try await Self.find(name + "-replaced", core)
        if found == nil { found = try await Self.find(name, core) }
        if found == nil, new?.replacedName == name { found = new }
        guard let old = found else {
            throw GD2Error(.notFound, "node \(name) does not exist; see glustercli peer status")
        }
        let isOnline = try await core.isReachable(old)
        let checksum = Self.checksum(of: request.code)
        let known = try await ReplacementOrder.table.current(core)["\(old.id)"]
        let isRepeated = checksum != nil && known?.codeChecksum == checksum
        let hasJoined = old.replacedName != nil || (isRepeated && known?.new == old.id)
        if let other = new, other.id != old.id {
            guard try await core.isReachable(other) else {
                let swap =
                    ". To replace \(newName) instead, run glustercli peer replace \(newName) "
                throw GD2Error(
                    .unavailable,
                    "cannot replace node \(name) with \(newName): \(newName) is unreachable"
                        + (isOnline ? swap + name : ""))
            }
        } else if new == nil || !isOnline || !hasJoined {
            guard request.code?.isEmpty == false else {
                let cause =
                    new != nil && isOnline
                    ? "is online and has no unfinished replacement; for a new machine,"
                    : "is not in the cluster yet;"
                throw GD2Error(
                    .invalid,
                    "\(newName) \(cause) run glustercli peer pair on \(newName), "
                        + "and pass the pairing code with --code")
            }
            guard new == nil || !isOnline else {
                throw GD2Error(
                    .conflict,
                    "cannot replace node \(name) under the same name: the node is online; "
                        + "power the old machine off, or use a different name")
            }
            new = nil
        }
        self.old = old
        self.new = new
        self.request = request
        self.core = core
        isOffline = !isOnline
        codeChecksum = checksum ?? known?.codeChecksum
        keepsID = new.map { $0.id == old.id } ?? !isOnline
    }

    func plan() async throws -> DryRunInfo {
        var plan = DryRunInfo(changes: [])
        if new == nil { plan = try await core.planJoin(joining, replacing: keepsID ? old : nil) }
        if isOffline {
            plan.notes.append(
                "the old machine must stay offline; clients could write to its bricks, and those "
                    + "writes would be lost")
        }
        let order = self.order(to: new?.id ?? old.id)
        if keepsID {
            return plan.appending(try await MachineTakeover(order: order, core: core).plan(old))
        }
        let handover = BrickHandover(order: order, core: core)
        return plan.appending(
            try await handover.plan(old, to: request.replacement, hasJoined: new != nil))
    }

    func start(for call: RouteCall) async throws -> PeerReplaceInfo {
        _ = try await plan()
        let id: PeerID
        if let new {
            id = new.id
        } else {
            id = try await core.join(joining, replacing: keepsID ? old : nil)
        }
        var order = self.order(to: id)
        let (key, table) = ("\(old.id)", ReplacementOrder.table)
        let parts = try await order.stages(core).joined().count
        try await core.exclusively(Feature.nodeReplacement.name) {
            if let known = try await table.current(core)[key], known.end == nil {
                order.job = known.job
            }
            try await table.set(key, order, core)
            guard order.job == nil else { return }
            let job = try await core.follow(
                ReplacementOrder.workflow, key, object: "peer/\(old.name)", parts: parts, for: call)
            order.job = "\(job)"
            try await table.set(key, order, core)
        }
        return PeerReplaceInfo(job: order.job ?? "", peer: "\(id)")
    }

    private var joining: PeerAddReq {
        var result = PeerAddReq(addresses: [request.replacement])
        result.code = request.code
        return result
    }

    private func order(to id: PeerID) -> ReplacementOrder {
        var order = ReplacementOrder(old: old.id, new: id)
        order.flags = request.flags ?? [:]
        // The check for the root file system still catches a disk that is not mounted.
        if keepsID || request.code != nil { order.flags["create-brick-dir"] = true }
        order.discardData = request.discardData
        order.isForced = isOffline
        order.codeChecksum = codeChecksum
        return order
    }

    /// The result is too short to reveal the code's key.
    static func checksum(of code: String?) -> UInt32? {
        guard let code, !code.isEmpty else { return nil }
        var sum: UInt32 = 0
        for byte in code.utf8 { sum = sum &* 31 &+ UInt32(byte) }
        return sum
    }

    private static func find(_ name: String, _ core: any VolumeCore) async throws(GD2Error) -> Peer?
    {
        do { return try await core.peer(name) } catch {
            guard error.code == .notFound else { throw error }
            return nil
        }
    }
}
