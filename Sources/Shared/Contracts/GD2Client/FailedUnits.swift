import Formats
import HelperProgram

/// The gd2 services on this node that systemd reports as failed. They explain why a command hangs.
struct FailedUnits {
    /// The services that handle commands, in the order that a request reaches them.
    private static let services = ["gd2-rest.service", "gd2-store.service"]
    private static let answerBytes = 64 << 10
    /// EX_CONFIG, the daemons' exit status for an invalid configuration.
    private static let wrongConfiguration = "78"

    /// Name and exit status.
    var units: [(name: String, status: String)]

    /// What each failure means, and the next command.
    var messages: [String] {
        units.map { unit in
            let program = unit.name.prefix { $0 != "." }
            guard unit.status == Self.wrongConfiguration else {
                return "\(unit.name) has failed; see journalctl -u \(program) -n 20"
            }
            return "\(unit.name) has failed because its configuration is invalid; run "
                + "\(program) --check-config, fix the errors, then run systemctl restart \(program)"
        }
    }

    var includesREST: Bool { units.first?.name == Self.services[0] }

    /// Returns no units if systemd is not running or the query times out.
    static func now(within time: Duration) async -> FailedUnits {
        let systemctl = HelperProgram(
            path: "/usr/bin/systemctl", environment: ["LC_ALL": "C"], time: time,
            outputBytes: answerBytes)
        let arguments = ["show", "--property=Id,ActiveState,ExecMainStatus"] + services
        let outcome = try? await systemctl.run(arguments, errors: .discarded)
        return FailedUnits(of: String(decoding: outcome?.output ?? [], as: UTF8.self))
    }

    /// Parses systemctl's KEY=VALUE lines. A blank line separates units.
    init(of text: String) {
        units = text.allLines.split(whereSeparator: \.isEmpty).compactMap { unit in
            var values: [Substring: Substring] = [:]
            for line in unit {
                let parts = line.split(separator: "=", maxSplits: 1)
                if parts.count == 2 { values[parts[0]] = parts[1] }
            }
            guard values["ActiveState"] == "failed", let name = values["Id"] else { return nil }
            return (String(name), String(values["ExecMainStatus"] ?? ""))
        }
    }
}
