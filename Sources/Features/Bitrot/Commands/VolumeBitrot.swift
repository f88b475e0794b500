import ArgumentParser
package import CLIClient
import FeatureAPI
package import GD2Error
import RESTAPI

struct VolumeBitrot: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "bitrot",
        abstract: "Find files that changed on the disks without a write.",
        discussion: """
            Example:
              glustercli volume bitrot gv0 enable
              glustercli volume bitrot gv0 scrub-frequency weekly
              glustercli volume bitrot gv0 scrub ondemand
              glustercli volume bitrot gv0 scrub status
            Once enabled, each file is signed two minutes after its last write, and all signed \
            files are read and compared with their signatures regularly. A file that differs is \
            not read any more, so that clients get the other copies.
            Actions:
              enable, disable
              scrub status              what each node has found
              scrub ondemand            check all files now
              scrub pause, scrub resume
              scrub-throttle VALUE      lazy, normal or aggressive
              scrub-frequency VALUE     hourly, daily, weekly, biweekly or monthly
              signing-time SECONDS      how long a file must be unchanged before it is signed
              signer-threads NUMBER
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The volume's name.", completion: .volumes) var name: String
    @Argument(help: "What to do.") var action: String
    @Argument(help: "What the action needs.") var value: String?

    func run() async throws {
        try await running {
            try checkVolumeName(name)
            try await common.apply(BitrotAction(action, value).operation(on: name), change)
        }
    }
}

/// What the words after the volume's name ask for.
package enum BitrotAction: Equatable {
    case status, enable, disable, scrub
    case option(String, value: String, outcome: String)

    /// In any letter case, as `gluster` takes them.
    package init(_ action: String, _ value: String?) throws(GD2Error) {
        let words = (action.lowercased(), value?.lowercased())
        switch words {
        case ("enable", nil): self = .enable
        case ("disable", nil): self = .disable
        case ("scrub", "status"): self = .status
        case ("scrub", "ondemand"): self = .scrub
        case ("scrub", "pause"):
            self = .option("features.scrub", value: "pause", outcome: "scrubbing is paused")
        case ("scrub", "resume"):
            self = .option("features.scrub", value: "Active", outcome: "scrubbing is resumed")
        case ("scrub-throttle", let value?):
            self = .option(
                "features.scrub-throttle", value: value, outcome: "scrub-throttle is \(value)")
        case ("scrub-frequency", let value?):
            self = .option(
                "features.scrub-freq", value: value, outcome: "scrub-frequency is \(value)")
        case ("signing-time", let value?):
            self = .option(
                "features.expiry-time", value: value, outcome: "signing-time is \(value)")
        case ("signer-threads", let value?):
            self = .option(
                "features.signer-threads", value: value, outcome: "signer-threads is \(value)")
        default:
            let given = [action, value].compactMap(\.self).joined(separator: " ")
            throw GD2Error(
                .invalid,
                "volume bitrot has no action \"\(given)\": see glustercli volume bitrot --help")
        }
    }

    package func operation(on name: String) throws -> ReportOperation {
        func change<Answer>(_ request: APIRequest<Answer>, _ outcome: String) -> ReportOperation {
            ReportOperation(changing: request, outcome: "volume \(name): \(outcome)")
        }
        return switch self {
        case .status:
            try ReportOperation(reading: API.bitrotScrubStatus(name)) { status in
                Report(status, names: status.corruptedPaths, table: status.text)
            }
        case .enable: try change(API.bitrotEnable(name), "bitrot detection is enabled")
        case .disable: try change(API.bitrotDisable(name), "bitrot detection is disabled")
        case .scrub: try change(API.bitrotScrubOndemand(name), "all signed files are being checked")
        case .option(let key, let value, let outcome):
            try change(API.volumeOptions(name, body: VolOptionReq(options: [key: value])), outcome)
        }
    }
}
