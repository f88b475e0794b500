import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import RESTAPI
import StoreSchema

extension ExportChange {
    mutating func createUser(_ request: SMBUserCreateReq) throws {
        let name = try ExportName(request.name, of: .user)
        let refusal = "cannot create SMB user \(name)"
        guard old.users[name.key] == nil else {
            throw GD2Error(.conflict, "SMB user \(name) already exists")
        }
        guard old.users.count < ExportLimits.users else {
            throw GD2Error(.conflict, "\(refusal): the limit is \(ExportLimits.users) users")
        }
        let used = Set(old.users.values.map(\.uid) + [SMBUser.sharedID])
        if request.uid == nil {
            // A new user must not own the files of a deleted one.
            repeat { new.counters.lastUID += 1 } while used.contains(new.counters.lastUID)
        }
        let (uid, gid) = (request.uid ?? new.counters.lastUID, request.gid ?? SMBUser.sharedID)
        guard SMBUser.ids.contains(uid), SMBUser.ids.contains(gid) else {
            throw GD2Error(
                .invalid,
                "\(refusal): the user ID and group ID must be between 1 and "
                    + "\(SMBUser.ids.upperBound)")
        }
        guard !used.contains(uid) else {
            throw GD2Error(.conflict, "\(refusal): another SMB user has the user ID \(uid)")
        }
        new.users[name.key] = SMBUser(
            name: name, uid: uid, gid: gid, ntHash: try Self.hash(request.password))
        describe(.create, "smb-user/\(name)", "SMB user \(name) would be created with ID \(uid)")
        createdName = name
        updateUser(name, event: "created")
    }

    mutating func editUser(_ name: String, _ request: SMBPasswordReq) throws {
        let name = try old.user(name).name
        new.users[name.key]?.ntHash = try Self.hash(request.password)
        // Report a change even for the same password, or a dry run could be used to guess it.
        describe(.set, "smb-user/\(name)", "the password of SMB user \(name) would be set")
        updateUser(name, event: "changed")
    }

    mutating func setGroups(_ name: String, _ request: SMBGroupsReq) async throws {
        var user = try old.user(name)
        let (before, groups) = (user.groups ?? [], Set(request.groups).sorted())
        user.groups = groups.isEmpty ? nil : groups
        guard user.hasValidGroups else {
            throw GD2Error(
                .invalid,
                "cannot change SMB user \(user.name): expected up to \(ExportLimits.groups) "
                    + "group IDs between 1 and \(SMBUser.ids.upperBound)")
        }
        try await core.require(.dependents)
        // A repeated request waits for the gateways again.
        gateways = smbGateways
        guard groups != before else { return }
        new.users[user.name.key] = user
        describe(
            .set, "smb-user/\(user.name)",
            "SMB user \(user.name) would be disconnected, and have the supplementary groups "
                + "\(groups) instead of \(before)")
        updateUser(user.name, event: "changed")
    }

    mutating func deleteUser(_ name: String) throws {
        let name = try old.user(name).name
        // An export whose list became empty would admit every user.
        let exports = old.exports.values.filter { $0.users.contains(name) }
        guard exports.isEmpty else {
            throw GD2Error(
                .conflict,
                "cannot delete SMB user \(name): the user is listed in \(exports.listed); "
                    + "remove the user from each export first "
                    + "(glustercli export set NAME --users USERS)")
        }
        new.users[name.key] = nil
        describe(.delete, "smb-user/\(name)", "SMB user \(name) would be deleted")
        updateUser(name, event: "deleted")
    }

    private static func hash(_ password: String) throws(GD2Error) -> String {
        guard (1...ExportLimits.passwordBytes).contains(password.utf8.count),
            !password.utf8.contains(where: { $0 < 0x20 })
        else {
            throw GD2Error(
                .invalid,
                "invalid password: expected 1 to \(ExportLimits.passwordBytes) bytes without "
                    + "control characters")
        }
        return NTHash.hexadecimal(of: password)
    }

    private var smbGateways: Set<String> {
        Set(old.exports.values.filter(\.smb).map(\.gateway.key))
    }

    private mutating func updateUser(_ name: ExportName, event verb: String) {
        gateways = smbGateways
        events = [FeatureEvent("smb-user.\(verb)", gluster: nil, data: ["user.name": "\(name)"])]
    }
}

extension SMBUser {
    var info: SMBUserInfo {
        var info = SMBUserInfo(name: "\(name)", uid: uid, gid: gid)
        info.groups = groups
        return info
    }
}

struct SMBCredentials: Credentials {
    var kinds: [String] { ["smb-password"] }

    func list(_ core: any VolumeCore) async throws(GD2Error) -> [Credential] {
        let records = try await ExportRecords(core)
        return records.users.values.map { (user: SMBUser) -> Credential in
            var credential = Credential(
                kind: "smb-password", subject: "\(user.name)",
                grants: "the SMB shares of \(user.name)", versions: [user.ntHash],
                replacement: .command("glustercli smb-user password \(user.name)"),
                revocation: .command("glustercli smb-user delete \(user.name)"))
            credential.elsewhere =
                "change the password on the user's clients and wherever it is reused"
            return credential
        }
    }
}
