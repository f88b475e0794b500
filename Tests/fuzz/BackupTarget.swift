import FeatureAPI

/// The URL and the credentials file of a backup target.
enum BackupTarget {
    static func seeds() -> [[UInt8]] {
        [
            "s3:https://s3.example.net:9000/bucket/prefix", "sftp:ann@nas:/srv", "/mnt/usb",
            "sftp://ann@[fd00::1]:2222//srv", "export RESTIC_PASSWORD='a b'\r\nregion = \"eu\"\n",
        ].map { Array($0.utf8) }
    }

    static func run(_ bytes: [UInt8]) {
        if let location = try? BackupLocation(bytes.text) {
            check((try? BackupLocation(location.url)) == location, "its URL is read back")
            check(
                (location.user + location.host).utf8.allSatisfy { (0x21..<0x7f).contains($0) },
                "its login is safe in an ssh_config")
        }
        if let password = (try? BackupTargetOptions(credentials: bytes.text))?.secrets?.password {
            check(!password.isEmpty && !password.utf8.contains(0x0a), "the password is one line")
        }
    }
}
