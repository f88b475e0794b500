import EventLoops
import FoundationEssentials
import GD2Error
import GlusterModel
import RESTAPI

/// Lists the audit records, newest first.
struct AuditRoute: Sendable {
    let log: AuditLog

    var listed: [RouteHandler] {
        [
            .list(API.auditList, preset: Limits.auditListed) { call, page in
                let matches = try Self.filter(call)
                return try await offEventLoops {
                    let wanted = try await log.records().lazy.filter {
                        call.caller.grant.covers(object: $0.object) && matches($0)
                    }
                    return page.take(wanted, isDescending: true, key: \.position).map(\.redacted)
                }
            }
        ]
    }

    private static func filter(_ call: APICall) throws -> (AuditInfo) -> Bool {
        let (query, since) = (call.query, try call.time("since").map(AuditEntry.time))
        let wanted = ["user", "action", "result"].map { query[$0]?.lowercased() }
        if let result = wanted[2], AuditInfo.Result(rawValue: result) == nil {
            let valid = AuditInfo.Result.allCases.map(\.rawValue).joined(separator: ", ")
            throw GD2Error(.invalid, "unknown result \(result); valid results: \(valid)")
        }
        let objects: [String]? = query["object"].map { [$0, Redaction.text($0)] }
        return { record in
            record.time >= since ?? "" && objects?.contains(record.object) != false
                && zip(wanted, [record.user, record.action, record.result.rawValue]).allSatisfy {
                    $0 == nil || $0 == $1.lowercased()
                }
        }
    }
}
