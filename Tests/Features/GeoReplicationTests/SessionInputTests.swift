import FeatureAPI
import GD2Error
import Testing

@testable import FeatureControl
@testable import FeatureModel

struct SessionInputTests {
    @Test func addressesAreParsedAndNormalized() throws {
        #expect(
            try RemoteAddress(" Far1.example.NET::copy")
                == RemoteAddress(user: "root", host: "far1.example.net", volume: "copy"))
        #expect(try RemoteAddress("ann@far1::copy").user == "ann")
    }

    @Test(arguments: ["far1:copy", "::copy", "far1::", "-oProxyCommand=x::copy", "a b;c::copy"])
    func otherWordsAreRefused(text: String) {
        #expect(throws: GD2Error.self) { try RemoteAddress(text) }
    }

    /// The input is output from glusterd 10.3.
    @Test func parsesRemoteVolumeInfo() throws {
        let text = """
             \r
            Volume Name: gs\r
            Type: Replicate\r
            Volume ID: bf2891e9-78b2-4235-aa1b-bb3307b9cb3b\r
            Status: Started\r
            Number of Bricks: 1 x 3 = 3\r
            Bricks:\r
            Brick1: n1:/bricks/gs/b\r
            Brick2: n2:/bricks/gs/b\r
            Brick3: n1:/bricks/gs/c (arbiter)\r
            Options Reconfigured:\r
            nfs.disable: on\r
            """
        let volume = try #require(RemoteVolume(text))
        #expect(volume.id == GeoVolumes.remoteID && volume.isStarted)
        #expect(volume.hosts == ["n1", "n2"])
        #expect(RemoteVolume("Volume gs does not exist") == nil)
    }

    @Test func optionsAreCheckedAndReset() throws {
        let specs: [String: String?] = [
            "Ignore_Deletes": "on", "rsync-options": " --bwlimit=5m  --compress",
            "log-level": "debug", "sync-jobs": nil,
        ]
        let options = try GeoOption.changed(["sync-jobs": "2"], by: specs)
        #expect(
            options == [
                "ignore-deletes": "true", "rsync-options": "--bwlimit=5m --compress",
                "log-level": "DEBUG",
            ])
        let checkpoint = try GeoOption.changed([:], by: ["checkpoint": "now"])["checkpoint"]
        #expect(checkpoint.flatMap { Int($0) } ?? 0 > 0)
    }

    @Test(arguments: [
        ("rsync-options", "--rsh=sh"), ("rsync-options", "--bwlimit=1 -e sh"),
        ("rsync-options", ""),
        ("sync-jobs", "0"), ("sync-jobs", "many"), ("ssh-port", "65536"), ("checkpoint", "soon"),
        ("ssh-command", "/bin/sh"), ("log-level", "INFO\nssh-command = sh"),
        ("gluster-command-dir", "/tmp"), ("remote-gsyncd", "/usr/lib/../glusterfs/gsyncd"),
        ("sync-method", "tarssh"), ("use-meta-volume", "maybe"),
        ("changelog-archive-format", "../x"),
    ])
    func otherValuesAreRefused(name: String, value: String) {
        #expect(throws: GD2Error.self) { try GeoOption.changed([:], by: [name: value]) }
    }

    @Test func optionsThatAreNotSetAreListedWithTheirDefaults() {
        let listed = GeoOption.listed(["sync-jobs": "5"])
        #expect(listed.filter(\.modified).map { [$0.value, $0.defaultValue] } == [["5", "3"]])
        #expect(listed.first { $0.name == "ssh-port" }?.value == "22")
    }

    @Test func optionsOfSetupScriptsAreAcceptedButManagedOnesAreNotStored() throws {
        let stored = [
            "gluster-command-dir": "/usr/sbin/", "special-sync-mode": "recover",
            "remote-gsyncd": "/usr/lib/x86_64-linux-gnu/glusterfs/gsyncd", "rsync-options": "-W",
        ]
        var specs: [String: String?] = ["use_meta_volume": "true", "sync-method": "rsync"]
        for (name, value) in stored { specs[name] = value }
        #expect(try GeoOption.changed([:], by: specs) == stored)
    }
}
