import ArgumentParser
import CLIClient
import Formats
import RESTAPI

struct EmailCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "email", abstract: "Send health events by e-mail.",
        discussion: "Example: glustercli events email status",
        subcommands: [EmailEnable.self, EmailTest.self, EmailStatus.self, EmailDisable.self])
}

struct EmailTest: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "test", abstract: "Send a test message from this node and up to four others.",
        discussion: "Example: glustercli events email test")
    @OptionGroup var common: CommonOptions

    func run() async throws {
        try await running {
            let nodes = try await common.client.send(API.emailTest()).value
            try render(nodes, as: common.output, names: nodes) {
                "the SMTP server accepted a test message from \(nodes.joined(separator: ", "))\n"
            }
        }
    }
}

struct EmailStatus: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "status", abstract: "Show the e-mail settings and the last delivery.",
        discussion: "Example: glustercli events email status")
    @OptionGroup var common: CommonOptions

    func run() async throws {
        try await running {
            let info = try await common.client.get(API.emailStatus())
            try render(info, as: common.output, names: info.to) { Self.text(info) }
        }
    }

    private static func text(_ info: EmailInfo) -> String {
        let text = """
            Server: \(info.server) (\(info.tls ? "TLS" : "not encrypted"))
            User: \(info.user ?? "-")
            From: \(info.from)
            To: \(info.to.joined(separator: ", "))
            Delay: \(Int64(info.delaySeconds).durationText)
            Last delivery: \(info.sent ?? "-")
            Waiting events: \(info.waiting)

            """
        return text + (info.problem.map { "Problem: \($0.onOneLine)\n" } ?? "")
    }
}

struct EmailDisable: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "disable", abstract: "Stop sending e-mail, and delete the settings.",
        discussion: "Example: glustercli events email disable")
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions

    func run() async throws {
        try await running {
            try await common.apply(API.emailDisable(), change, outcome: "e-mail disabled")
        }
    }
}
