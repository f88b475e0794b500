import Feature
import FeatureAPI
import FeatureModel
import FoundationEssentials
import RESTAPI
import Synchronization
import TemporaryFolder
import Testing

@testable import FeatureControl
@testable import FeatureNode

@Suite struct HostCheckTests {
    private static let settings = "etc/glusterfs/glusterd.vol"

    /// Returns the finding codes for one node with these files.
    private func codes(_ files: [String: String], failing call: String = "") async throws
        -> [String]
    {
        try await TemporaryFolder.with { path in
            let nodes = try GlusterdNodes(2, in: path)
            nodes.failingQuestion.withLock { $0 = call }
            for (name, text) in files {
                let parent = name.split(separator: "/").dropLast().joined(separator: "/")
                try FileManager.default.createDirectory(
                    atPath: "\(path)/h1/\(parent)", withIntermediateDirectories: true)
                try nodes.write(text, name, 0)
            }
            let answer = try await ImportCheckRoute.route.answer(
                (), RouteCall(caller: "test", parameters: [:]), nodes)
            return try #require(answer as? ImportCheck).findings.map(\.code)
        }
    }

    @Test func whatStopsWorkingIsNamed() async throws {
        let cases: [(file: String, text: String, code: String)] = [
            (Self.settings, "\toption base-port 50000", "SETTING_LEFT"),
            (Self.settings, "option mountbroker-geo-replication.geo a,b", "MOUNTBROKER"),
            (Self.settings + "/directory", "", "HOST_UNCHECKED"),
            ("etc/default/glusterd", "LOG_LEVEL='DEBUG'", "SETTING_LEFT"),
            ("etc/systemd/system/glusterd.service.d/a.conf", "", "UNIT_LEFT"),
            (
                "etc/cron.d/watch", "* * * * * root tail /var/log/glusterfs/cmd_history.log",
                "SCRIPT_BREAKS"
            ),
            ("hooks/1/gsync-create/post/S1", "", "HOOK_LEFT"),
            ("hooks/1/start/post/S1", "cat $D/vols/$V/$V.tcp-fuse.vol", "SCRIPT_BREAKS"),
            ("filter/edit", "", "FILTER_LEFT"),
            ("groups/mine", "unknown=1", "GROUP_LEFT"),
            ("groups/virt", "features.shard=off", "GROUP_LEFT"),
            ("options", "nfs-ganesha=enable", "GANESHA"),
            ("options", "unknown=60", "CLUSTER_OPTION_LEFT"),
        ]
        for (file, text, code) in cases {
            #expect(try await codes([file: text]) == [code], "\(file)")
        }
    }

    @Test func whatKeepsWorkingIsNotNamed() async throws {
        let files = [
            Self.settings: "option ping-timeout 0\n# option max-port 1\noption base-port 50000",
            "etc/gd2/gd2-brickd.toml": "port-range = \"50000-60999\"",
            "etc/default/glusterd": "LOG_LEVEL=\"INFO\"\nGLUSTERD_OPTIONS=\"\"",
            "hooks/1/start/post/S1": "grep user.smb $D/vols/$V/info",
            "groups/mine": "a=1", "groups/tls": "# a=1\nserver.ssl=on\nclient.ssl=on\n",
            "groups/virt": "", "xlator/nfs/server.so": "", "events/webhooks.json": "{}",
            "options": "global-option-version=2\ncluster.enable-shared-storage=enable",
        ]
        #expect(try await codes(files).isEmpty)
    }

    @Test func nodeThatCannotBeCheckedIsAFinding() async throws {
        let found = try await codes([:], failing: HostIssue.query.name)
        #expect(found == ["HOST_UNCHECKED", "HOST_UNCHECKED"])
    }
}
