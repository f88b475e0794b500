import EventLoops
import FoundationEssentials
import Glibc
import GlusterModel
package import Logging
import RESTAPI

/// The `trash` command of both plugins. It works without a running plugin.
package enum TrashCommand: Sendable {
    case list
    case restore(EntryID, name: String?)
    case purge(EntryID)
    case empty(pool: String)

    package static let abstract = "List, restore or permanently delete the deleted claims in pools."
    package static let forms = "list, restore HANDLE [NAME], empty HANDLE or empty POOL"

    package static func parse(_ arguments: [String]) -> TrashCommand? {
        guard arguments.count > 1 else { return arguments == ["list"] ? .list : nil }
        var id: EntryID?
        if case .directory(let found) = ClaimHandle(arguments[1]) { id = found }
        if arguments[0] == "restore", arguments.count <= 3, let id {
            return .restore(id, name: arguments.dropFirst(2).first)
        }
        guard arguments[0] == "empty", arguments.count == 2 else { return nil }
        if let id { return .purge(id) }
        return arguments[1].isPlainName ? .empty(pool: arguments[1]) : nil
    }

    /// Runs the command with its own clients in `directory`, and returns the exit status.
    package func main(
        api: any VolumeAPI, owner: ClaimOwner, servers: [String], directory: String, log: Logger
    ) async throws -> Int32 {
        let mounter = try Mounter(
            host: SystemMounts(outlivesPlugin: false), directory: directory, log: log)
        let provisioner = Provisioner(
            api: api, mounter: mounter, owner: owner, servers: try MountSource.servers(servers))
        var status: Int32 = 0
        do { try await run(with: provisioner) { print($0) } } catch {
            let message = "\(ClaimError(error))\n"
            _ = write(STDERR_FILENO, message, message.utf8.count)
            status = 1
        }
        try await mounter.change("the clients") { clients in
            for client in try clients.all() { try clients.remove(client, keepsLog: false) }
        }
        return status
    }

    func run(with provisioner: Provisioner, output: (String) -> Void) async throws {
        let pools = provisioner.pools
        switch self {
        case .list: try await Self.printTrash(of: pools, output: output)
        case .restore(let id, let newName):
            let (pool, old) = try await pools.trashed(id)
            let name = newName ?? old.record.mark.name
            try await provisioner.requireNoClaim(named: name, outside: pool.name)
            // An interrupted deletion may still hold the name.
            if old.state == .restorable { try await pools.remove(id, in: .claims, of: pool) }
            let new = try await pools.restore(old, of: pool, as: name)
            output("restored \(name) as \(ClaimHandle.directory(new))")
        case .purge(let id):
            let pool = try await pools.trashed(id).pool
            try await pools.purge(id, of: pool)
            output("purged \(ClaimHandle.directory(id))")
        case .empty(let name):
            guard let pool = try await pools.api.volume(name) else {
                throw ClaimError(.notFound, "pool volume \(name) does not exist")
            }
            try await Self.emptyTrash(of: pool, pools, output: output)
        }
    }

    /// Purges what is visible, and then throws if the listing may have been incomplete.
    private static func emptyTrash(
        of pool: VolumeInfo, _ pools: PoolClaims, output: (String) -> Void
    ) async throws {
        var claims: [TrashedClaim] = []
        var failure: (any Error)?
        do {
            claims = try await pools.whileListable(pool) { try await pools.trash(of: pool) }
        } catch {
            failure = error
            claims = try await pools.trash(of: pool)
        }
        for claim in claims where claim.state != .vacant {
            try await pools.purge(claim.id, of: pool)
            output("purged \(ClaimHandle.directory(claim.id))")
        }
        if let failure { throw failure }
    }

    /// Prints what is visible, and then throws if the list may be incomplete.
    private static func printTrash(of pools: PoolClaims, output: (String) -> Void) async throws {
        func time(_ seconds: Int64) -> String {
            Date.ISO8601FormatStyle().format(Date(timeIntervalSince1970: Double(seconds)))
        }
        output("HANDLE\tNAME\tSIZE\tDELETED\tEXPIRES")
        var failure: (any Error)?
        for pool in try await pools.pools(isComplete: false) where pools.mayUse(pool) {
            do {
                for claim in try await pools.trash(of: pool) where claim.state == .restorable {
                    let record = claim.record
                    let cells: [String] = [
                        "\(ClaimHandle.directory(claim.id))", record.mark.name,
                        ByteSize.text(record.bytes), time(record.deleted), time(record.expires),
                    ]
                    output(cells.joined(separator: "\t"))
                }
                try await pools.whileListable(pool) {}
            } catch {
                failure = error
            }
        }
        if let failure { throw failure }
    }
}
