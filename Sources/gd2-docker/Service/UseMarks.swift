import Claims
import Glibc
import HostSystem

/// Extended attributes on a claim's directory that record which hosts have it mounted. They are in
/// the volume, so they work without the REST API, and they outlast a crash of their host.
///
/// A mount sets its mark and then looks for a removal. A removal sets its own attribute and then
/// looks for marks. If both happen at once, at least one of them fails. Every call blocks.
struct UseMarks: Sendable {
    /// The namespace of the attributes.
    let prefix: String
    /// This host's current and former IDs (``HostIdentity``).
    let host: String
    let former: [String]

    private var usePrefix: String { prefix + "used-by." }
    private var removal: String { prefix + "removal" }

    /// Throws an error for which ``isUnwritable(_:)`` is true if the volume is full or read-only.
    func mark(_ directory: Directory, nowSeconds: Int64) throws {
        let written = Result { try directory.setAttribute(usePrefix + host, to: "yes") }
        if let began = try directory.attribute(removal).flatMap({ Int64($0) }),
            (nowSeconds - Limits.removalSeconds...nowSeconds + Limits.removalSeconds).contains(
                began)
        {
            throw ClaimError(
                .refused, "the volume is being removed, or was removed less than 10 min ago")
        }
        try written.get()
        try removeFormerMarks(directory)
    }

    func unmark(_ directory: Directory) throws {
        try directory.removeAttribute(usePrefix + host)
        try removeFormerMarks(directory)
    }

    /// Removes the marks of all hosts with this name, and returns their number.
    func unmark(_ directory: Directory, hostName: String) throws -> Int {
        let hosts = try users(directory).filter { Self.isHost($0, named: hostName) }
        for host in hosts { try directory.removeAttribute(usePrefix + host) }
        return hosts.count
    }

    /// Throws if another host uses the directory, and otherwise keeps hosts from mounting it.
    func beginRemoval(_ directory: Directory, nowSeconds: Int64) throws {
        do {
            try checkUnused(directory)
            try directory.setAttribute(removal, to: "\(nowSeconds)")
            try checkUnused(directory)
        } catch {
            try? cancelRemoval(directory)
            throw error
        }
    }

    func cancelRemoval(_ directory: Directory) throws { try directory.removeAttribute(removal) }

    static func isHost(_ host: String, named name: String) -> Bool {
        [host, Self.name(of: host)].map { $0.lowercased() }.contains(name.lowercased())
    }

    static func isUnwritable(_ error: any Error) -> Bool {
        (error as? FileError).map { [ENOSPC, EDQUOT, EROFS].contains($0.code) } ?? false
    }

    private static func name(of host: String) -> String { String(host.prefix { $0 != "@" }) }

    private func users(_ directory: Directory) throws -> [String] {
        try directory.attributeNames().filter { $0.hasPrefix(usePrefix) }
            .map { String($0.dropFirst(usePrefix.count)) }.sorted()
    }

    private func removeFormerMarks(_ directory: Directory) throws {
        for id in try users(directory) where former.contains(id) {
            try directory.removeAttribute(usePrefix + id)
        }
    }

    private func checkUnused(_ directory: Directory) throws {
        let others = try users(directory).filter { $0 != host && !former.contains($0) }
        guard !others.isEmpty else { return }
        throw ClaimError(
            .refused,
            "the volume is in use on \(others.joined(separator: ", ")); stop the containers there "
                + "or, if a host is permanently lost, run gd2-docker release VOLUME HOST")
    }
}
