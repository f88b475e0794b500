import FoundationEssentials
import GD2Error
import GlusterModel
import NIOCore
import RESTAPI
import StoreAPI
import StoreMirror

/// The audit record of a change that is in progress.
struct AuditEntry: Sendable {
    private(set) var record: AuditInfo
    let job: JobID
    private let object: AuditedObject
    private let before: [String: String]

    init(
        _ route: RouteHandler, _ call: APICall,
        job: JobID, _ state: ClusterState, _ view: MirrorView
    ) {
        let buffer = call.body
        // The body of a route without a request type could contain anything, including a secret.
        let isRead =
            route.description.request != nil && buffer.readableBytes <= Limits.auditBodyBytes
        let body =
            (isRead
                ? try? JSONDecoder().decode(JSONValue.self, from: Data(buffer.readableBytesView))
                : nil) ?? .null
        self.job = job
        object = AuditedObject(route, call, state)
        before = object.values(state, view)
        record = AuditInfo(id: "\(job)", time: Self.time(.now))
        record.user = call.caller.accountName
        record.from = call.caller.place
        record.node = state.selfPeer?.name ?? ""
        record.action = route.description.name
        record.path = Self.short(call.target)
        record.object = Self.short(object.name(in: state))
        record.request = Self.bounded(Self.fields(of: Redaction.request(body), at: []))
        record = record.redacted
    }

    /// Formats `date` so that string order matches time order.
    static func time(_ date: Date) -> String {
        date.formatted(Date.ISO8601FormatStyle(includingFractionalSeconds: true))
    }

    mutating func end(_ failure: GD2Error?, _ state: ClusterState, _ view: MirrorView) {
        record.error = failure.map { Self.short($0.message) }
        record.result = failure.map { $0.code == .notAllowed ? .denied : .failed } ?? .done
        // A rejected request changed nothing, so any difference comes from another request.
        if let failure, failure.code.httpStatus < 500 { return }
        let after = object.values(state, view)
        record.before = Self.bounded(before.filter { after[$0.key] != $0.value }.map { ($0, $1) })
        record.after = Self.bounded(after.filter { before[$0.key] != $0.value }.map { ($0, $1) })
        record = record.redacted
    }

    private static func fields(of value: JSONValue, at path: [String]) -> [(String, String)] {
        let name = path.joined(separator: ".")
        switch value {
        case .null: return []
        case .object(let members): return members.flatMap { fields(of: $1, at: path + [short($0)]) }
        case .array(let items):
            return items.enumerated().flatMap { fields(of: $1, at: path + ["\($0)"]) }
        case .bool, .integer, .unsigned, .number, .string: return [(name, value.text)]
        }
    }

    private static func bounded(_ fields: [(String, String)]) -> [String: String] {
        var (kept, bytes) = ([String: String](), 0)
        for (name, value) in fields.sorted(by: { ($0.0.utf8.count, $0.0) < ($1.0.utf8.count, $1.0) }
        ) {
            bytes += short(name).utf8.count + short(value).utf8.count
            guard bytes <= Limits.auditFieldsBytes else {
                kept["…"] = "\(fields.count - kept.count) more"
                break
            }
            kept[short(name)] = short(value)
        }
        return kept
    }

    /// Redacts first, because a truncated secret might not be recognized.
    private static func short(_ original: String) -> String {
        let text = Redaction.text(original)
        guard text.utf8.count > Limits.auditTextBytes else { return text }
        return String(decoding: text.utf8.prefix(Limits.auditTextBytes), as: UTF8.self) + "…"
    }
}

extension AuditInfo {
    /// The suffix of the record's store key.
    var position: String { "\(time)-\(id)" }

    /// Also applied when records are listed, because earlier releases stored some secrets.
    var redacted: AuditInfo {
        // These keys of `AuditedObject` end in an ID or a name, such as `peer.login1`.
        func isPublic(_ key: String) -> Bool { key.hasPrefix("token.") || key.hasPrefix("peer.") }
        var record = self
        record.path = Redaction.text(path)
        record.object = Redaction.text(object)
        record.error = error.map { Redaction.text($0) }
        record.request = Redaction.fields(request)
        record.before = Redaction.fields(before, except: isPublic)
        record.after = Redaction.fields(after, except: isPublic)
        return record
    }

    func put(_ keys: StoreKeys) throws -> StoreAPI.Operation {
        .put(key: keys.audit + position, value: try RecordCoding.encode(self))
    }
}
