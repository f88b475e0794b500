import EventLoops
import FoundationEssentials
import GD2Error
import RESTAPI

/// Lists the audit records, newest first.
struct AuditRoute: Sendable {
    let log: AuditLog

    var listed: [RouteHandler] {
        [
            .list(API.auditList, preset: Limits.auditListed) { call, page in
                let matches = try Self.filter(call.query)
                return try await offEventLoops {
                    let wanted = try await log.records().lazy.filter {
                        call.caller.grant.covers(object: $0.object) && matches($0)
                    }
                    return page.take(wanted, isDescending: true, key: \.position)
                }
            }
        ]
    }

    private static func filter(_ query: [String: String]) throws -> (AuditInfo) -> Bool {
        let since = try query["since"].map { text in
            guard let date = try? Date(text, strategy: .iso8601) else {
                throw GD2Error(
                    .invalid,
                    "invalid value \"\(text)\" for since: expected a time such as "
                        + "2026-01-31T23:59:59Z"
                )
            }
            return AuditEntry.time(date)
        }
        let wanted = ["user", "action", "result"].map { query[$0]?.lowercased() }
        if let result = wanted[2], AuditInfo.Result(rawValue: result) == nil {
            let valid = AuditInfo.Result.allCases.map(\.rawValue).joined(separator: ", ")
            throw GD2Error(.invalid, "unknown result \(result); valid results: \(valid)")
        }
        let object = query["object"]
        return { record in
            record.time >= since ?? "" && record.object == object ?? record.object
                && zip(wanted, [record.user, record.action, record.result.rawValue]).allSatisfy {
                    $0 == nil || $0 == $1.lowercased()
                }
        }
    }
}
