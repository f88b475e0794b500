import RESTAPI
import Testing

@testable import CLICommands

@Suite struct FirewallTextTests {
    @Test func mergesPortsWithTheSameNetworksIntoOneRule() {
        let back = ["10.0.1.0/24", "fd00:1::/64"]
        let ports = [
            FirewallPort(port: 24_008, use: "gd2-store", from: back),
            FirewallPort(port: 49_152, use: "brick /b", from: ["10.0.2.0/24"]),
            FirewallPort(port: 2_380, use: "etcd", from: back),
            FirewallPort(port: 24_007, use: "gd2-pmap"),
        ]
        #expect(
            FirewallText.nft(ports) == """
                ip saddr { 10.0.1.0/24 } tcp dport { 2380, 24008 } accept
                ip6 saddr { fd00:1::/64 } tcp dport { 2380, 24008 } accept
                ip saddr { 10.0.2.0/24 } tcp dport { 49152 } accept
                tcp dport { 24007 } accept

                """)
    }

    @Test func listsAnUnreachableNode() {
        let text = FirewallText.table([FirewallInfo(node: "h2", ports: nil)])
        #expect(text.contains("h2") && text.contains("unreachable"))
    }
}
