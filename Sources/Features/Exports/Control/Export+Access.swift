import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel
import Networks
import RESTAPI

extension Export {
    /// False only for a share that every host can write to without a password.
    var isRestricted: Bool { !guest || readOnly || !clients.isEmpty || !users.isEmpty }

    var accessInfos: [AccessInfo] {
        let hosts: String =
            clients.isEmpty ? "any host" : clients.map(\.description).joined(separator: ",")
        let scope = " at \(hosts); \(readOnly ? "read-only" : "read-write") in \(path)"
        var found: [AccessInfo] = []
        if nfs {
            let who: String = rootSquash ? "any user except root" : "any user"
            found.append(AccessInfo("nfs", "\(name)", admits: who + scope))
        }
        if smb {
            let everyone: String = guest ? "guests" : "any SMB user"
            let who: String =
                users.isEmpty ? everyone : users.map(\.description).joined(separator: ",")
            found.append(
                AccessInfo("smb", "\(name)", admits: who + scope, isOpen: guest && clients.isEmpty))
        }
        return found
    }

    func contains(_ other: Export) -> Bool {
        (other.source + "/").utf8.starts(with: (source + "/").utf8)
    }

    func overlaps(_ other: Export) -> Bool { contains(other) || other.contains(self) }

    /// Whether this export admits a client, a user or a write that `other` would reject.
    func permitsMore(than other: Export) -> Bool {
        let coversClients =
            !clients.isEmpty
            && clients.allSatisfy { own in
                other.clients.contains { $0.length <= own.length && $0.contains(own.address) }
            }
        let coversUsers = !nfs && !users.isEmpty && users.allSatisfy(other.users.contains)
        return (other.readOnly && !readOnly) || (!other.clients.isEmpty && !coversClients)
            || (!other.users.isEmpty && !coversUsers) || (guest && !other.guest)
            || (nfs && (!other.nfs || liftsNFSRestriction(of: other)))
    }

    /// Whether this version of an export permits more than the previous one.
    func widensAccess(from before: Export) -> Bool {
        guard !addsProtocol(to: before) else { return true }
        var (withoutNFS, remaining) = (self, before)
        // NFS ignores the list of users in both versions, so that is not a change.
        withoutNFS.nfs = false
        remaining.setProtocols(nfs: nfs, smb: smb)
        return withoutNFS.permitsMore(than: remaining) || liftsNFSRestriction(of: remaining)
    }

    private func liftsNFSRestriction(of other: Export) -> Bool {
        (other.rootSquash && !rootSquash) || (other.requiresReservedPort && !requiresReservedPort)
    }

    func addsProtocol(to other: Export) -> Bool { (nfs && !other.nfs) || (smb && !other.smb) }

    /// Also resets the options of a protocol that is off.
    mutating func setProtocols(nfs: Bool, smb: Bool) {
        (self.nfs, self.smb) = (nfs, smb)
        if !nfs {
            rootSquash = false
            requiresReservedPort = false
        }
        if !smb { (guest, users, previousVersions) = (false, [], false) }
    }

    func event(_ verb: String) -> FeatureEvent {
        FeatureEvent(
            "export.\(verb)", gluster: nil,
            data: [
                "export.name": "\(name)", "gateway.name": "\(gateway)",
                "volume.name": "\(volume)", "path": "\(path)",
            ])
    }

    func info(_ records: ExportRecords, _ volumes: ExportedVolumes) throws(GD2Error) -> ExportInfo {
        var options = ExportOptions()
        (options.clients, options.users) = (clients.map(\.description), users.map(\.description))
        (options.readOnly, options.rootSquash) = (readOnly, rootSquash)
        (options.guest, options.previousVersions) = (guest, previousVersions)
        options.reservedPort = requiresReservedPort
        var info = ExportInfo(
            name: "\(name)", gateway: "\(gateway)",
            address: "\(try records.gateway(gateway.key).address.host)", volume: "\(volume)",
            path: "\(path)", nfs: nfs, smb: smb, options: options)
        if volumes.isPaused(self) { info.paused = true }
        return info
    }
}
