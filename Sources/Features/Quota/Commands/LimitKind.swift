package import CLIClient
package import FeatureAPI
import RESTAPI

/// The kind of limit to list. The output matches gluster's (cli.c, print_quota_list_header;
/// cli-rpc-ops.c, print_quota_list_usage_output), because scripts parse it.
package enum LimitKind: Sendable {
    case size, objects

    package func state(of usage: DirectoryUsage) -> LimitState? {
        switch self {
        case .size: usage.sizeLimit
        case .objects: usage.objectLimit
        }
    }

    /// Returns the directories at `paths`, or all that have such a limit if `paths` is empty.
    package func usage(at paths: [String], of volume: String, _ client: APIClient) async throws
        -> [DirectoryUsage]
    {
        let request = try API.quotaList(volume)
        guard !paths.isEmpty else {
            return try await client.get(request).filter { state(of: $0) != nil }
        }
        var found: [DirectoryUsage] = []
        for path in paths { found += try await client.get(request.query("path", path)) }
        return found
    }

    /// `volume` is the volume's name.
    func text(of usages: [DirectoryUsage], _ volume: String) -> String {
        guard !usages.isEmpty else {
            let what = self == .size ? "" : "inode "
            return "quota: No \(what)quota configured on volume \(volume)\n"
        }
        return table(of: usages)
    }

    package func table(of usages: [DirectoryUsage]) -> String {
        let width = self == .size ? 127 : 143
        let lines = [header, String(repeating: "-", count: width)] + usages.map(line)
        return lines.map { $0 + "\n" }.joined()
    }

    private var header: String {
        let title = String(repeating: " ", count: 18) + "Path" + String(repeating: " ", count: 19)
        switch self {
        case .size:
            return title + "Hard-limit  Soft-limit      Used  Available  Soft-limit exceeded? "
                + "Hard-limit exceeded?"
        case .objects:
            return title + "Hard-limit   Soft-limit      Files       Dirs     Available  "
                + "Soft-limit exceeded? Hard-limit exceeded?"
        }
    }

    private func line(_ usage: DirectoryUsage) -> String {
        let path = usage.path.onOneLine.filled(to: 40)
        let limit = state(of: usage)
        let soft = Self.answer(limit?.isSoftExceeded).right(15)
        let hard = Self.answer(limit?.isExceeded).right(20)
        switch self {
        case .size:
            let used = Self.size(usage.size)
            guard let limit else {
                return usage.path.onOneLine.filled(to: 36) + " " + "N/A".right(10) + " "
                    + "N/A".right(10) + " " + used.right(14) + " " + "N/A".right(9) + " "
                    + "N/A".right(15) + " " + "N/A".right(18)
            }
            return "\(path) \(Self.size(limit.limit).right(7)) "
                + "\("\(limit.softPercent)%".right(7))(\(Self.size(limit.soft))) "
                + "\(used.right(8)) \(Self.size(limit.available).right(7)) \(soft) \(hard)"
        case .objects:
            let (files, directories) = (Self.number(usage.files), Self.number(usage.directories))
            guard let limit else {
                return "\(path) \("N/A".right(9)) \("N/A".right(9)) \(files.right(10)) "
                    + "\(directories.right(10)) \("N/A".right(11)) \(soft) \(hard)"
            }
            return "\(path) \("\(limit.limit)".right(9)) "
                + "\("\(limit.softPercent)%".right(9))(\(limit.soft)) \(files.right(10))"
                + "\(directories.right(10)) \(Self.number(limit.available).right(11)) \(soft) "
                + "\(hard)"
        }
    }

    private static func answer(_ value: Bool?) -> String {
        value.map { $0 ? "Yes" : "No" } ?? "N/A"
    }
    private static func number(_ value: Int64?) -> String { value.map { "\($0)" } ?? "N/A" }
    private static func size(_ value: Int64?) -> String { value.map { glusterSize($0) } ?? "N/A" }
}

extension String {
    fileprivate func right(_ width: Int) -> String {
        String(repeating: " ", count: max(0, width - count)) + self
    }

    fileprivate func filled(to width: Int) -> String {
        self + String(repeating: " ", count: max(0, width - count))
    }
}

extension QuotaStatus {
    var text: String {
        guard !bricks.isEmpty else { return "Quota is not enabled on volume \(volume).\n" }
        let what =
            isEnabled
            ? "enabled. Scan of existing files, by brick"
            : "disabled. Cleanup of quota metadata, by brick"
        let rows = bricks.map { brick in
            [
                brick.brick, brick.state.rawValue, "\(brick.files)", "\(brick.seconds) s",
                (brick.message ?? "").onOneLine,
            ]
        }
        return "Quota on volume \(volume) is \(what):\n"
            + Table(headers: ["BRICK", "STATE", "FILES", "TIME", ""], rows: rows).text
    }
}
