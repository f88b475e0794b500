import Feature
import FeatureAPI
import FeatureModel
import GD2Error

struct BackupCredentials: Credentials {
    var kinds: [String] { ["backup-password", "backup-login"] }

    func list(_ core: any VolumeCore) async throws(GD2Error) -> [Credential] {
        let targets = try await BackupTarget.all(core)
        return targets.values.flatMap { Self.credentials(of: $0) }
    }

    private static func credentials(of target: BackupTarget) -> [Credential] {
        let (secrets, command) = (target.secrets, "glustercli backup target set \(target.name)")
        let removal = Credential.Procedure.command("glustercli backup target delete \(target.name)")
        var password = Credential(
            kind: "backup-password", subject: target.name,
            grants: "decryption of the backups in target \(target.name)",
            versions: [secrets.password ?? ""],
            replacement: .command("\(command) --credentials FILE"), revocation: removal)
        password.elsewhere = "change the repository's password with restic key passwd"
        guard let key = secrets.sshKey ?? secrets.secretAccessKey else { return [password] }
        let isSFTP = secrets.sshKey != nil
        var login = Credential(
            kind: "backup-login", subject: target.name,
            grants: "reading and deleting the files of target \(target.name)", versions: [key],
            replacement: .command(command + (isSFTP ? " --ssh-key FILE" : " --credentials FILE")),
            revocation: removal)
        login.elsewhere =
            isSFTP
            ? "replace the key in the SFTP server's authorized_keys"
            : "create a new access key at the S3 provider, and delete the old one"
        return [password, login]
    }
}
