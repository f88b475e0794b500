import FeatureAPI
import GD2Error
import Seeded
import Testing

@Suite struct BackupInputTests {
    private static let locations = [
        ("s3:https://s3.example.net/gluster/", "s3:https://s3.example.net/gluster"),
        (" S3:s3.example.net/a/b\r\n", "s3:https://s3.example.net/a/b"),
        ("s3:HTTP://[fd00::1]:8333/a", "s3:http://[fd00::1]:8333/a"),
        ("sftp:ann@nas:/srv/my backups", "sftp:ann@nas:/srv/my backups"),
        ("sftp://ann@[fd00::1]:2222//srv", "sftp://ann@[fd00::1]:2222//srv"),
        ("/mnt//usb/", "/mnt/usb"), ("file:///mnt/usb", "/mnt/usb"),
        ("/\u{301}t/b", "/\u{301}t/b"),
    ]

    @Test(arguments: locations) func locationsAreNormalized(text: String, url: String) throws {
        #expect(try BackupLocation(text).url == url)
    }

    @Test(arguments: [
        "", "/", "mnt/usb", "/mnt/../etc", "s3://bucket/path", "s3:https://host", "rclone:x:y",
        "https://host/bucket", "s3:https://id:SECRET@host/bucket", "sftp:nas:/srv",
        "sftp:ann@nas:2222/srv", "sftp:ann@-oProxyCommand=x:/srv", "sftp://ann:SECRET@nas//srv",
        "sftp:ann@nas:~/srv", "sftp:ann@nas\nUser root:/srv",
    ])
    func badLocationsAreRefusedWithoutBeingQuoted(text: String) {
        let error = #expect(throws: GD2Error.self) { try BackupLocation(text) }
        #expect(error?.message.contains("SECRET") == false)
    }

    @Test func mutatedLocationsAreRefusedOrStable() {
        var random = SplitMix(seed: 57)
        for _ in 0..<500 {
            for (text, _) in Self.locations {
                let bent = String(decoding: random.bend(Array(text.utf8)), as: UTF8.self)
                guard let location = try? BackupLocation(bent) else { continue }
                #expect((try? BackupLocation(location.url)) == location, "\(bent.debugDescription)")
                #expect(
                    (location.user + location.host).allSatisfy { $0.isASCII && !$0.isWhitespace })
            }
        }
    }

    @Test func credentialsFilesOfShellsAndOfTheAWSToolsAreRead() throws {
        let text =
            "\u{feff}# keys\r\n[default]\r\naws_access_key_id = id\r\nregion=\"eu\"\r\n"
            + "export AWS_SECRET_ACCESS_KEY=a/b+c=\r\n\r\n RESTIC_PASSWORD='two $words '"
        let options = try BackupTargetOptions(credentials: text)
        #expect(options.secrets?.password == "two $words ")
        #expect(options.secrets?.accessKeyID == "id" && options.region == "eu")
        #expect(options.secrets?.secretAccessKey == "a/b+c=")
        #expect(!"\(options)".contains("words"))
    }

    @Test(arguments: [
        "SECRET", "SECRET=1", "RESTIC_PASSWORD=SECRET # note", "RESTIC_PASSWORD=\"$SECRET\"",
        "RESTIC_PASSWORD='SECRET", "RESTIC_PASSWORD=", "RESTIC_PASSWORD=SECRET\nRESTIC_PASSWORD=2",
    ])
    func aPasswordThatAShellWouldReadDifferentlyIsRefused(text: String) {
        let error = #expect(throws: GD2Error.self) { try BackupTargetOptions(credentials: text) }
        #expect(error?.message.replacing("AWS_SECRET", with: "").contains("SECRET") == false)
    }

    @Test func filesThatAShellCannotReadAreRecognized() {
        let good = "# keys\n\nexport AWS_ACCESS_KEY_ID=id\nRESTIC_PASSWORD='two words'\n"
        #expect(BackupTargetOptions.isShellReadable(credentials: good))
        for text in ["\u{feff}" + good, "RESTIC_PASSWORD=a\r\n", "RESTIC_PASSWORD = a", "[a]"] {
            #expect(!BackupTargetOptions.isShellReadable(credentials: text))
        }
    }

    @Test func anyQuotedPasswordIsReadBack() throws {
        var random = SplitMix(seed: 58)
        let letters = Array("aZ9 \t$\"\\#=é;`")
        for _ in 0..<500 {
            let password = String((0..<8).compactMap { _ in letters.randomElement(using: &random) })
            let options = try BackupTargetOptions(credentials: "RESTIC_PASSWORD='\(password)'\n")
            #expect(options.secrets?.password == password)
        }
    }
}
