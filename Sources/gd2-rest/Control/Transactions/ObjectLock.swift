import FoundationEssentials
import GD2Error
import GlusterModel
import StoreAPI
import Transaction

/// A held lock. Each write under it compares the create revision of its key.
struct ObjectLock: Sendable {
    var key: String
    var fence: FencingToken
    /// Whether this job already held the lock.
    var wasHeld = false
    /// Nil once the lock is acquired. Otherwise the first write acquires it, and the token is 0
    /// until then.
    var acquisition: Acquisition?

    /// What a write needs to take a lock.
    struct Acquisition: Sendable {
        var conditions: [Compare]
        var operation: StoreAPI.Operation
        /// Throws if one of the conditions doesn't hold.
        var check: @Sendable () async throws -> Void
    }

    /// A request for a lock.
    struct Spec: Sendable {
        /// `volume/<name>` or `peers`.
        var object: String
        var operation: String
        /// The job that owns the lock, if any. No other job may use the lock, even in the same
        /// session.
        var job: JobID?
        /// Distinguishes changes without a job in the same session.
        var attempt: TransactionID?
        /// Checked and written together with the lock.
        var conditions: [Compare] = []
        var operations: [StoreAPI.Operation] = []
    }

    /// The value of a lock's key.
    struct Holder: Hashable, Sendable, Codable {
        var schema = 1
        var session: IncarnationID
        var operation: String
        /// Measured by the holder's clock.
        var since: Date
        /// Nil in locks of older versions.
        var peer: PeerID?
        var job: JobID?
        var attempt: TransactionID?

        func isOf(_ transaction: TransactionID) -> Bool {
            attempt == transaction || job == JobID(high: transaction.high, low: transaction.low)
        }
    }

    /// The condition for each write that requires the lock, and for the write that acquires it.
    var condition: Compare { .createRevision(key: key, equals: fence.token) }

    /// Records that the write at `revision` acquired the lock.
    mutating func taken(at revision: Int64) {
        guard acquisition != nil else { return }
        fence = FencingToken(epoch: fence.epoch, token: revision)
        acquisition = nil
    }

    /// Returns a lock that the first write acquires, provided that it is still free.
    static func withFirstWrite(
        _ spec: Spec, session: Session.Current, identity: StoreIdentity,
        check: @escaping @Sendable () async throws -> Void
    ) throws -> ObjectLock {
        let key = identity.keys.lock(spec.object)
        let acquisition = Acquisition(
            conditions: spec.conditions,
            operation: try put(key, spec, session: session, identity: identity), check: check)
        return ObjectLock(
            key: key, fence: FencingToken(epoch: identity.epoch, token: 0), acquisition: acquisition
        )
    }

    private static func put(
        _ key: String, _ spec: Spec, session: Session.Current, identity: StoreIdentity
    ) throws -> StoreAPI.Operation {
        let holder = Holder(
            session: session.id, operation: spec.operation, since: Date(), peer: identity.peer,
            job: spec.job, attempt: spec.attempt)
        return .put(key: key, value: try RecordCoding.encode(holder), lease: session.lease)
    }

    /// Acquires the lock, or throws an error that names the holder. Returns nil if the lock is free
    /// but another condition fails.
    static func take(
        _ spec: Spec, session: Session.Current, identity: StoreIdentity, store: any KeyValueStore
    ) async throws -> ObjectLock? {
        let key = identity.keys.lock(spec.object)
        let put = try put(key, spec, session: session, identity: identity)
        let result = try await store.txn(
            if: [.createRevision(key: key, equals: 0)] + spec.conditions,
            then: [put] + spec.operations)
        if result.succeeded {
            let fence = FencingToken(epoch: identity.epoch, token: result.revision)
            return ObjectLock(key: key, fence: fence)
        }
        guard let found = try await store.get(key) else { return nil }
        let other = try RecordCoding.decode(Holder.self, from: found.value)
        if other.session == session.id, other.job == spec.job, other.attempt == spec.attempt {
            let fence = FencingToken(epoch: identity.epoch, token: found.createRevision)
            return ObjectLock(key: key, fence: fence, wasHeld: true)
        }
        throw try await other.error(spec.object, identity, store)
    }

    /// Returns an error that names the holder of the lock on `object`, or nil if the lock is free.
    static func holder(of object: String, store: any KeyValueStore) async throws -> GD2Error? {
        let identity = try await store.identity()
        guard let found = try await store.get(identity.keys.lock(object)) else { return nil }
        return try await RecordCoding.decode(Holder.self, from: found.value)
            .error(object, identity, store)
    }
}

extension ObjectLock.Holder {
    fileprivate func error(
        _ object: String, _ identity: StoreIdentity, _ store: any KeyValueStore
    ) async throws -> GD2Error {
        var name: String?
        if let peer {
            let stored = try await store.get(identity.keys.peer(peer))
            name = try stored.map { try RecordCoding.decode(Peer.self, from: $0.value).name }
        }
        return conflict(object, peerName: name, isOurs: peer == identity.peer, now: Date())
    }

    /// Names the holder. If that is another node, the age depends on two clocks.
    func conflict(_ object: String, peerName: String?, isOurs: Bool, now: Date) -> GD2Error {
        let what = object.split(separator: "/").joined(separator: " ")
        let node = peerName ?? peer?.description
        var details = [operation]
        if let node { details.append("on \(node)") }
        let seconds = Int(now.timeIntervalSince(since))
        if seconds >= 0 {
            details.append(
                "started \(seconds) s ago\(isOurs ? "" : " according to that node's clock")")
        } else {
            details.append("start time unknown because that node's clock is \(-seconds) s ahead")
        }
        if let job { details.append("job \(job)") }
        var fields = [
            "operation": operation, "session": session.description,
            "since": since.formatted(.iso8601),
        ]
        fields["peer-id"] = peer?.description
        fields["peer"] = peerName
        fields["job"] = job?.description
        let next = job.map { "run glustercli job wait \($0)" } ?? "wait for it to finish"
        return GD2Error(
            .conflict,
            "\(what) is locked by another change (\(details.joined(separator: ", "))); "
                + "\(next), then try again", fields: fields)
    }
}
