import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI
import Synchronization
import Testing

@testable import FeatureControl
@testable import FeatureNode

@Suite struct SambaTests {
    private func office() async throws -> ExportSite {
        let site = try await ExportSite.withGateway()
        for name in ["ann", "bob"] {
            try await site.apply { try $0.createUser(SMBUserCreateReq(name: name, password: "x")) }
        }
        try await site.add(ExportSite.share("/a") { $0.previousVersions = true })
        return site
    }

    @Test func theSIDDependsOnlyOnTheGatewaysID() async throws {
        let id = Identifier<ExportGateway>(high: 0xffff_ffff_0000_0002, low: 0x9_0000_0003)
        #expect(SambaConfig.sid(id) == "S-1-5-21-4294967295-2-3")
        let site = try await office()
        let expected = SambaConfig.sid(try site.records.gateway("office").id)
        #expect(try site.file("sid") == expected)
    }

    @Test func onlyAGuestExportEnablesGuestSessions() async throws {
        let site = try await office()
        #expect(try site.file("smb.conf").contains("guest = never\nrestrict anonymous = 2\n"))
        try await site.add(ExportSite.share("/b") { $0.guest = true })
        #expect(try site.file("smb.conf").contains("guest = bad user\nrestrict anonymous = 0\n"))
    }

    @Test func modulesPrecedeTheCustomFileAndSurvivePreviousVersions() async throws {
        let text = try await office().file("smb.conf")
        let lines: [String] = text.split(separator: "\n").map { String($0) }
        let expected = [
            "vfs objects = fruit streams_xattr", "include = /etc/gd2/gateways/office.smb.conf",
            "vfs objects = fruit streams_xattr shadow_copy2",
        ]
        #expect(lines.filter { expected.contains($0) } == expected)
    }

    @Test func groupsOverlapAndChangeTheUsersAccount() async throws {
        let site = try await office()
        let accounts = try site.file("passwd")
        try await site.apply { try await $0.setGroups("Ann", SMBGroupsReq(groups: [8, 7, 8])) }
        try await site.apply { try await $0.setGroups("bob", SMBGroupsReq(groups: [8])) }
        let expected = "gd2-smb-7:x:7:ann\ngd2-smb-8:x:8:ann,bob\ngd2-smb:x:200000:\n"
        #expect(try site.file("group") == expected)
        #expect(try site.file("passwd") != accounts)
        try await site.apply { try await $0.setGroups("ann", SMBGroupsReq(groups: [])) }
        #expect(try site.records.user("ann").info.groups == nil)
    }

    @Test func groupsNeedValidIDsAndUpgradedNodes() async throws {
        let site = try await office()
        site.state.withLock { $0.schema = 4 }
        let cases: [([Int], String)] = [
            ([0], "group IDs"), ([4_294_967_296], "group IDs"), (Array(1...65), "group IDs"),
            ([7], "upgrade h2"),
        ]
        for (groups, text) in cases {
            let request = SMBGroupsReq(groups: groups)
            let refusal = await site.refusal { try await $0.setGroups("ann", request) }
            #expect(refusal.contains(text))
        }
    }
}
