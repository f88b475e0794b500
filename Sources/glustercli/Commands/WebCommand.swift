import ArgumentParser
import CLIClient
import GD2Error
import RESTAPI

struct WebCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "web", abstract: "Print a sign-in link for the web page.",
        discussion: """
            Example:
              glustercli web
              glustercli web --as ann --host storage.example.org
            The link can be used once and expires in 10 minutes. The browser session lasts 12 \
            hours. It has your permissions, or those of the user named with --as.
            """)
    @OptionGroup var common: CommonOptions
    @Option(
        name: .customLong("as"),
        help: ArgumentHelp("Sign in as this user instead (admins only).", valueName: "name"),
        completion: .names(in: API.userList()))
    var other: String?
    @Option(
        help: ArgumentHelp(
            "The node address to use in the link. The port defaults to 24007.",
            valueName: "host[:port]"))
    var host: String?

    private struct Link: Encodable {
        var url: String
        var user: String
        var role: Role
    }

    func run() async throws {
        try await running {
            try common.refuseKey(because: "its output contains a secret that is shown only once")
            let isRemote = !common.endpoint.hasPrefix("unix:")
            let chosen = try (host ?? (isRemote ? common.endpoint : nil)).map(Self.authority)
            let request = API.webLinkCreate(body: WebLinkReq(user: other))
            let made = try await common.client.send(request).value
            // Browsers send the fragment to no server, so the secret stays out of logs.
            let url = "https://\(chosen ?? made.address ?? "localhost:24007")/#link=\(made.token)"
            let link = Link(url: url, user: made.user, role: made.role)
            try render(link, as: common.output, names: [url]) { url + "\n" }
            guard common.output == .table else { return }
            writeError(
                "This link signs you in as \(made.user) (\(made.role.rawValue)). "
                    + "It can be used once and expires in \(made.validSeconds / 60) minutes.")
        }
    }

    /// Returns `HOST:PORT` for a host name, an IP address or a URL.
    static func authority(_ text: String) throws(GD2Error) -> String {
        let pattern =
            #/
            \s* (?: https?:// )?
            (?: ( [a-z0-9._\-]+ | \[ [0-9a-f:.]+ \] ) (?: : ([0-9]{1,5}) )?
              | ( [0-9a-f]* : [0-9a-f]* : [0-9a-f:.]* ) )  # IPv6 without brackets
            /? \s*
            /#
        guard let match = text.lowercased().wholeMatch(of: pattern),
            let port = UInt16(match.2 ?? "24007"), port > 0
        else {
            throw GD2Error(
                .invalid,
                "invalid host \"\(text)\": expected a host name or an IP address, with an optional "
                    + "port")
        }
        return "\(match.1 ?? "[\(match.3 ?? "")]"):\(port)"
    }
}
