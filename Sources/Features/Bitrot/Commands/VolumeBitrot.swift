import ArgumentParser
package import CLIClient
import FeatureAPI
package import GD2Error
import RESTAPI

struct VolumeBitrot: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "bitrot",
        abstract: "Detect and repair files that were corrupted on disk (bitrot).",
        discussion: """
            Example:
              glustercli volume bitrot gv0 enable
              glustercli volume bitrot gv0 scrub-frequency weekly
              glustercli volume bitrot gv0 scrub ondemand
              glustercli volume bitrot gv0 scrub status
              glustercli volume bitrot gv0 repair --dry-run
            When bitrot detection is enabled, each file is signed (checksummed) two minutes after \
            its last write. A periodic scrub compares all signed files with their signatures. \
            Reads of a corrupted replica are blocked, so clients use the other replicas.
            Actions:
              enable, disable
              scrub status              show the results from each node
              scrub ondemand            check all files now
              scrub pause, scrub resume
              repair                    move corrupted copies aside and heal them
              scrub-throttle VALUE      lazy, normal or aggressive
              scrub-frequency VALUE     hourly, daily, weekly, biweekly or monthly
              signing-time SECONDS      delay between a file's last write and its signing
              signer-threads NUMBER
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The name of the volume.", completion: .volumes) var name: String
    @Argument(help: "One of the actions listed above.") var action: String
    @Argument(help: "The action's value, if it takes one.") var value: String?

    func run() async throws {
        try await running {
            try checkVolumeName(name)
            if action.lowercased() == "repair", value == nil {
                return try await common.repairCorrupted(in: name, change)
            }
            try await common.apply(BitrotAction(action, value).operation(on: name), change)
        }
    }
}

/// The action specified by the arguments after the volume name.
package enum BitrotAction: Equatable {
    case status, enable, disable, scrub
    case option(String, value: String, outcome: String)

    /// Ignores letter case, as `gluster` does.
    package init(_ action: String, _ value: String?) throws(GD2Error) {
        let arguments = (action.lowercased(), value?.lowercased())
        switch arguments {
        case ("enable", nil): self = .enable
        case ("disable", nil): self = .disable
        case ("scrub", "status"): self = .status
        case ("scrub", "ondemand"): self = .scrub
        case ("scrub", "pause"):
            self = .option("features.scrub", value: "pause", outcome: "scrubbing paused")
        case ("scrub", "resume"):
            self = .option("features.scrub", value: "Active", outcome: "scrubbing resumed")
        case ("scrub-throttle", let value?):
            self = .option(
                "features.scrub-throttle", value: value, outcome: "scrub-throttle set to \(value)")
        case ("scrub-frequency", let value?):
            self = .option(
                "features.scrub-freq", value: value, outcome: "scrub-frequency set to \(value)")
        case ("signing-time", let value?):
            self = .option(
                "features.expiry-time", value: value, outcome: "signing-time set to \(value)")
        case ("signer-threads", let value?):
            self = .option(
                "features.signer-threads", value: value, outcome: "signer-threads set to \(value)")
        default:
            let given = [action, value].compactMap(\.self).joined(separator: " ")
            throw GD2Error(
                .invalid,
                "unknown bitrot action \"\(given)\"; see glustercli volume bitrot --help")
        }
    }

    package func operation(on name: String) throws -> ReportOperation {
        func change<Answer>(_ request: APIRequest<Answer>, _ outcome: String) -> ReportOperation {
            ReportOperation(changing: request, outcome: "volume \(name): \(outcome)")
        }
        return switch self {
        case .status:
            try ReportOperation(reading: API.bitrotScrubStatus(name)) { status in
                // An empty list of names would otherwise pass for a volume without corruption.
                for node in status.missing {
                    writeError(
                        "warning: cannot get the scrub status of \(node.name): \(node.message)")
                }
                return Report(status, names: status.corruptedPaths, table: status.text)
            }
        case .enable: try change(API.bitrotEnable(name), "bitrot detection is enabled")
        case .disable: try change(API.bitrotDisable(name), "bitrot detection is disabled")
        case .scrub: try change(API.bitrotScrubOndemand(name), "scrub started")
        case .option(let key, let value, let outcome):
            try change(API.volumeOptions(name, body: VolOptionReq(options: [key: value])), outcome)
        }
    }
}
