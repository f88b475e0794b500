import GlusterModel
import Testing

@Suite struct AccessRulesTests {
    @Test(
        arguments: [
            ("auth.allow", "h1", nil, true), ("auth.allow", nil, "h1", false),
            ("auth.allow", "h1,h2", "h2", false), ("auth.allow", "h1", "none", false),
            ("auth.allow", "none", "h1", true), ("auth.allow", "10.0.*", "10.0.16.0/20", false),
            ("auth.allow", "10.0.0.0/25", "10.0.0.*", true),
            ("auth.allow", "10.0.0.0/25", "10.0.0.127", false),
            ("auth.allow", "/a(*)", "/b(*)", true), ("auth.allow", "h1", "1.2.3.4.5.*", true),
            ("auth.reject", "h1", nil, true), ("auth.reject", "h1", "h1,h2", false),
            ("auth.networks", "lab", "lab, office", true), ("auth.ssl-allow", "c1", nil, true),
            ("server.root-squash", "on", "off", true), ("server.ssl", nil, "on", false),
        ] as [(String, String?, String?, Bool)])
    func detectsWiderRules(key: String, old: String?, new: String?, isWider: Bool) {
        var before: [String: String] = [:]
        var after: [String: String] = [:]
        before[key] = old
        after[key] = new
        let expected: [String] = isWider ? [key] : []
        #expect(AccessRules(after).widerKeys(than: AccessRules(before)) == expected)
    }

    @Test(arguments: ["*", "h1,*", "*.*.*.*", "/a(h1),/b(*)", "*:*", "*/8"])
    func aWildcardLeavesTheVolumeOpen(list: String) {
        #expect(AccessRules(["auth.allow": list]).isOpen)
    }

    @Test func subnetsCanAddUpToEveryAddress() {
        #expect(AccessRules(["auth.allow": "128.0.0.0/1,0.0.0.0/1"]).isOpen)
        #expect(!AccessRules(["auth.allow": "128.0.0.0/1,0.0.0.0/2"]).isOpen)
    }

    @Test func aSnapshotFollowsItsOriginOrCloses() {
        let saved = AccessRules(["auth.allow": "h1,h2", "auth.ssl-allow": "c1"])
        let origin = AccessRules(["auth.allow": "h1"])
        #expect(saved.following(origin) == origin)
        #expect(saved.following(AccessRules(["server.ssl": "on"])).isClosed)
        #expect(saved.following(nil).options == ["auth.allow": "none", "auth.ssl-allow": "gd2:*"])
    }
}
