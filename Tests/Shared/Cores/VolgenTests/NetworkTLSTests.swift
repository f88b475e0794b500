import Formats
import GlusterModel
import Testing

@testable import Volgen

/// Bricks with a plaintext listener and a TLS listener, and their clients.
@Suite struct NetworkTLSTests {
    private func servers(
        _ options: [String: String] = [:], inClear: [String]?,
        _ change: (inout VolgenContext) -> Void = { _ in }
    ) throws -> (path: String, servers: [Xlator]) {
        let golden = try GoldenCase("ta")
        var (volume, context) = (golden.volume, golden.context)
        volume.options.merge(options) { $1 }
        context.tls.isBricks = true
        context.tls.plaintextSubnets = inClear
        change(&context)
        let file = try Volgen().volfile(
            of: volume, for: .brick(index: 0), audience: Audience(isTrusted: true),
            context: context)
        let path = volume.topology.bricks[0].path.description
        let servers = file.xlators.filter { $0.type == "protocol/server" }
        #expect(file.xlators.suffix(2) == servers[...])
        #expect(servers.allSatisfy { $0.subvolumes == [path] })
        return (path, servers)
    }

    /// GlusterFS applies configuration changes only to the last server.
    @Test func aBrickHasAPlaintextServerAndATLSServer() throws {
        let (_, servers) = try servers(["server.ssl": "off"], inClear: nil)
        #expect(servers.map(\.name) == ["ta-clear-server", "ta-server"])
        #expect(servers.map { $0["transport.socket.ssl-enabled"] } == ["off", "on"])
    }

    @Test(
        arguments: [
            ([:], nil, "*", nil),
            ([:], ["10.9.0.0/24", "fd00::/64"], "10.9.0.*", "*"),
            (["auth.allow": "10.*"], ["10.9.0.0/24"], "10.*", nil),
            (
                ["auth.allow": "10.*", "auth.ssl-allow": "c1"], ["10.9.0.0/24"], "10.9.0.*", "c1"
            ),
        ] as [([String: String], [String]?, String, String?)])
    func plaintextClientsAreLimitedToAllowedAddresses(
        options: [String: String], inClear: [String]?, addresses: String, names: String?
    ) throws {
        let (path, servers) = try servers(options, inClear: inClear)
        for server in servers {
            #expect(server["auth.addr.\(path).allow"] == addresses)
            #expect(server["auth.login.\(path).ssl-allow"] == names)
        }
    }

    @Test(arguments: [true, false]) func aClosedVolumeAdmitsOnlyTheNodes(hasOwnCA: Bool) throws {
        let (path, servers) = try servers(["auth.allow": "none"], inClear: []) {
            $0.tls.serverRanges = ["10.9.0.0/24"]
            $0.tls.certificates = hasOwnCA ? nil : "/tls"
        }
        let addresses: String = hasOwnCA ? "0.0.0.0,10.9.0.*" : "0.0.0.0"
        let names: String? = hasOwnCA ? nil : "gd2:*"
        #expect(servers.last?["auth.addr.\(path).allow"] == addresses)
        #expect(servers.last?["auth.login.\(path).ssl-allow"] == names)
    }

    @Test(arguments: [nil, "off"])
    func clientsEncryptRegardlessOfTheVolumeOption(option: String?) throws {
        let golden = try GoldenCase("ta")
        var (volume, context) = (golden.volume, golden.context)
        volume.options["client.ssl"] = option
        context.tls.isClients = true
        let file = try Volgen().volfile(
            of: volume, for: .client, audience: Audience(isTrusted: false), context: context)
        let clients = file.xlators.filter { $0.type == "protocol/client" }
        #expect(!clients.isEmpty)
        for client in clients {
            #expect(["on", "true"].contains(client["transport.socket.ssl-enabled"]))
        }
    }

    @Test(arguments: [(true, "10.30.0.*", "*"), (false, "10.20.0.*,10.30.0.*", nil)])
    func aLimitedVolumeAdmitsItsNetworksOnly(hasTLS: Bool, addresses: String, names: String?) throws
    {
        let (path, servers) = try servers(inClear: ["10.9.0.0/24", "10.30.0.0/24"]) {
            $0.limit = NetworkLimit(ranges: ["10.20.0.0/24", "10.30.0.0/24"], hasTLS: hasTLS)
        }
        #expect(servers.last?["auth.addr.\(path).allow"] == addresses)
        #expect(servers.last?["auth.login.\(path).ssl-allow"] == names)
    }

    @Test(arguments: [
        ("auth.ssl-allow", "127.0.0.1", "c1,gd2:*"), ("auth.allow", "c1,10.9.0.*", nil),
    ])
    func nodesThatUseTLSPassEveryAllowList(key: String, addresses: String, names: String?) throws {
        let (path, servers) = try servers([key: "c1"], inClear: []) {
            $0.tls.serverRanges = ["10.9.0.0/24"]
        }
        #expect(servers.last?["auth.addr.\(path).allow"] == addresses)
        #expect(servers.last?["auth.login.\(path).ssl-allow"] == names)
    }
}
