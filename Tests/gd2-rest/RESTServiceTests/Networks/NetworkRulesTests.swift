import GD2Error
import GlusterModel
import Networks
import StoreMirror
import Testing

@testable import RESTControl

@Suite struct NetworkRulesTests {
    private func map(_ tls: NetworkTLS, _ others: String...) -> NetworkMap {
        NetworkMap(
            [Network(name: "back", subnets: [], tls: tls)]
                + others.map { Network(name: $0, subnets: []) })
    }

    private func volume(_ options: [String: String], _ state: VolumeState = .created) throws
        -> Volume
    {
        var generator = SystemRandomNumberGenerator()
        let head = VolumeHead(
            id: VolumeID(using: &generator), name: try VolumeName(validating: "gv0"), state: state,
            generation: 1, bricksCount: 0, digest: "")
        return Volume(
            head: head, topology: Topology(layout: .distribute, bricks: []), options: options)
    }

    private func refusal(
        _ old: NetworkMap, _ new: NetworkMap, _ volume: Volume
    ) -> String? {
        do { try old.checkChange(to: new, volumes: [volume]) } catch { return error.message }
        return nil
    }

    @Test func cannotDeleteANetworkThatAVolumeIsRestrictedTo() throws {
        let limited = try volume(["auth.networks": "Office, lab"])
        let both = map(.off, "office", "lab")
        #expect(refusal(both, both, limited) == nil)
        #expect(
            refusal(both, map(.off, "office"), limited)?.contains("requires network lab") == true)
    }

    @Test func changingTLSBetweenNodesRequiresStoppedVolumes() throws {
        let (clear, encrypted) = (map(.off), map(.required))
        let started = try volume([:], .started)
        #expect(refusal(clear, encrypted, try volume([:])) == nil)
        #expect(refusal(encrypted, map(.required, "lab"), started) == nil)
        for (old, new) in [(clear, encrypted), (encrypted, clear), (encrypted, NetworkMap())] {
            #expect(refusal(old, new, started)?.hasSuffix("volume stop gv0 first") == true)
        }
    }

    @Test func rejectsSettingsThatIPv6VolumesDoNotSupport() throws {
        let six = ["transport.address-family": "inet6"]
        #expect(refusal(map(.off), map(.required), try volume(six)) != nil)
        let own = try volume(six.merging(["server.ssl": "on"]) { $1 })
        #expect(refusal(map(.off), map(.required), own) == nil)
        let limited = try volume(six.merging(["auth.networks": "back"]) { $1 })
        #expect(refusal(map(.off), map(.off), limited)?.contains("auth.allow") == true)
    }

    @Test(
        arguments: [
            ("auth.allow", nil, "h1", true), ("auth.allow", nil, "none", false),
            ("auth.allow", "none", nil, false), ("auth.allow", "none", "h1", true),
            ("auth.reject", "h1", nil, true), ("auth.ssl-allow", "c1", nil, false),
        ] as [(String, String?, String?, Bool)])
    func onlyARemovedListNeedsARestart(key: String, old: String?, new: String?, expected: Bool) {
        var state = ClusterState()
        state.networks = NetworkMap([Network(name: "office", subnets: [], tls: .required)])
        var before: [String: String] = [:]
        var after: [String: String] = [:]
        before[key] = old
        after[key] = new
        #expect(
            state.removesList(key, from: AccessRules(before), to: AccessRules(after)) == expected)
    }
}
