import FeatureAPI
import FoundationEssentials
import GD2Error
import NIOCore
import RESTAPI

/// Decides which unknown fields of a request get a warning, and which are rejected.
///
/// A field is unknown if it disappears when the body is decoded and encoded again. It may be a
/// misspelling of any absent field, so it is rejected if an absent field means "all".
enum UnknownFields {
    /// Response fields that are also likely mistakes in a request. Each maps to another field of
    /// that response, whose presence shows that the whole object was sent back.
    private static let companions: [String: String] = [
        "options": "gateway", "expires": "id", "volumes": "snap-max-soft-limit",
    ]

    /// Returns the first few ignored fields, in a form that is safe in a header.
    static func check(_ call: APICall, of route: RouteDescription) throws -> [String] {
        // A plugin defines its own bodies.
        guard route.name != "PluginCall" else { return [] }
        // The handler reports a body that cannot be decoded.
        let body: (any Sendable)? = try? call.decodedBody(for: route)
        let unknown = try paths(in: call, decodedAs: body)
        if let path = unknown.first(where: { isDryRun($0.last ?? "") }) {
            throw GD2Error(
                .invalid,
                "unknown field \"\(text(path))\": use the query parameter \(dryRunParameter); "
                    + "nothing was changed")
        }
        if let body, let effect = risk(of: body) {
            if let path = unknown.first(where: { !isReturned($0, by: route, among: unknown) }) {
                throw GD2Error(
                    .invalid,
                    "unknown field \"\(text(path))\": \(effect); correct or remove the field; "
                        + "nothing was changed")
            }
            for name in call.query.keys.sorted() where KeyProbe.isField(name, of: route.request) {
                throw GD2Error(
                    .invalid,
                    "unknown parameter \"\(name)\": send it in the JSON body; nothing was changed")
            }
        }
        return unknown.prefix(Limits.ignoredFieldsListed).map { text($0) }
    }

    static func isDryRun(_ name: String) -> Bool {
        name.prefix(20).lowercased().filter(\.isLetter) == "dryrun"
    }

    /// Describes how the absent fields of `body` delete data or widen access, if they do.
    /// docs/rest.md lists the same cases.
    private static func risk(of body: any Sendable) -> String? {
        switch body {
        case let body as TrashEmptyReq where body.volume == nil:
            return "without \"volume\", every volume in the trash is deleted"
        case let body as SplitBrainReq where (body.filename ?? "").isEmpty:
            return "without \"filename\", the request applies to every file in split-brain"
        case let body as SnapConfigReq where body.volume == nil:
            return "without \"volume\", the settings apply to the snapshots of every volume"
        case let body as BackupRestoreReq where body.overwrite == true:
            let scope: [String?] = [body.path, body.to, body.id ?? body.at]
            guard scope.contains(nil) else { return nil }
            return "\"path\", \"to\", and \"id\" or \"at\" decide what the restore overwrites"
        case let body as BackupScheduleReq:
            guard let keep = body.schedule.keep, keep != BackupRetention() else { return nil }
            return "backups that \"schedule.keep\" does not select are deleted"
        case let body as UserReq where body.volumes == nil:
            return "without \"volumes\", the role applies to the whole cluster"
        case let body as UserTokenReq where body.validSeconds == nil:
            return "without \"valid-seconds\", the token never expires"
        case let body as WebLinkReq where body.user == nil:
            return "without \"user\", the link grants your own role"
        case let body as NetworkReq where body.name != nil && body.tls == nil:
            return "without \"tls\", a new network admits clients without TLS"
        case is ExportCreateReq:
            return "only \"path\" and the fields of \"options\" restrict an export"
        case let body as ExportOptions:
            let admits: [Bool] = [
                body.clients != nil, body.users != nil, body.guest == true, body.nfs == true,
                body.smb == true, body.reservedPort == false,
            ]
            return admits.contains(true) ? "the request changes who can use the export" : nil
        default: return nil
        }
    }

    private static func paths(in call: APICall, decodedAs body: (any Sendable)?) throws
        -> [[String]]
    {
        guard call.body.readableBytes > 0 else { return [] }
        var known = FieldTree(children: [:])
        if let body, let value = body as? any Encodable {
            known = FieldTree.parse(try JSONEncoder().encode(value))
        }
        return FieldTree.parse(Data(call.body.readableBytesView)).paths(missingFrom: known)
    }

    /// A client may read an object, edit it and send all of it back.
    private static func isReturned(
        _ path: [String], by route: RouteDescription, among unknown: [[String]]
    ) -> Bool {
        guard path.count == 1 else { return false }
        var response: Any.Type? = route.response
        if route.name == API.snapshotConfigSet.description.name { response = SnapConfig.self }
        guard KeyProbe.isField(path[0], of: response) else { return false }
        guard let other = companions[path[0]], KeyProbe.isField(other, of: response) else {
            return true
        }
        return unknown.contains { $0 == [other] }
    }

    private static func text(_ path: [String]) -> String {
        let bytes = path.joined(separator: ".").utf8.prefix(50).map { (byte: UInt8) -> UInt8 in
            byte > 0x20 && byte < 0x7f && byte != UInt8(ascii: ",") ? byte : UInt8(ascii: "?")
        }
        return String(decoding: bytes, as: UTF8.self)
    }
}
