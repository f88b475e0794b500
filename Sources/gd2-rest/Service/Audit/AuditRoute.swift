import EventLoops
import FoundationEssentials
import GD2Error
import Hummingbird
import RESTAPI

/// Who changed what, the newest first.
struct AuditRoute: Sendable {
    let log: AuditLog

    var listed: [ListedRoute] {
        let filters = ["user", "object", "action", "result", "since"].map(QueryParameter.text)
        return [
            .list("AuditList", "/v1/audit", query: filters, preset: Limits.auditListed) {
                request, context, page in
                let matches = try Self.filter(request)
                return try await offEventLoops {
                    let wanted = try await log.records().lazy.filter {
                        context.caller.grant.covers(object: $0.object) && matches($0)
                    }
                    return page.take(wanted, isDescending: true, key: \.position)
                }
            }
        ]
    }

    private static func filter(_ request: Request) throws -> (AuditInfo) -> Bool {
        let since = try request.query("since").map { text in
            guard let date = try? Date(text, strategy: .iso8601) else {
                throw GD2Error(
                    .invalid, "since must be a time like 2026-01-31T23:59:59Z, not \"\(text)\"")
            }
            return AuditEntry.time(date)
        }
        let wanted = ["user", "action", "result"].map { request.query($0)?.lowercased() }
        if let result = wanted[2], AuditInfo.Result(rawValue: result) == nil {
            let valid = AuditInfo.Result.allCases.map(\.rawValue).joined(separator: ", ")
            throw GD2Error(.invalid, "unknown result \(result); valid results: \(valid)")
        }
        let object = request.query("object")
        return { record in
            record.time >= since ?? "" && record.object == object ?? record.object
                && zip(wanted, [record.user, record.action, record.result.rawValue]).allSatisfy {
                    $0 == nil || $0 == $1.lowercased()
                }
        }
    }
}
