import ArgumentParser
import CLIClient
import FeatureAPI
import Formats
import GD2Client
import RESTAPI

struct VolumeAdvise: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "advise",
        abstract: "Suggest an option group based on a volume's I/O profile.",
        discussion: """
            Example:
              glustercli volume profile gv0 start
              glustercli volume profile gv0 info clear
              glustercli volume advise gv0
            Run your usual workload between "info clear" and "advise". The profile also includes \
            I/O from heals and rebalances. This command changes nothing. It suggests only option \
            groups that improved a similar workload in gd2's benchmarks.
            """)
    @OptionGroup var common: CommonOptions
    @Argument(help: "The volume's name.", completion: .volumes) var name: String

    func run() async throws {
        try await running {
            let client = try common.client
            let volume = try await client.volume(name)
            // Unlike `info`, this leaves the incremental statistics as they are.
            var profiles = try await client.get(API.profileVolume(name, "info-cumulative"))
            if common.output == .table {
                profiles = BrickNames([volume]).apply(to: profiles, at: \.name)
            }
            let groups = try await client.get(API.optionGroupList())
            let advice = try TuningAdvice(profiles, of: volume, groups: groups)
            try render(advice, as: common.output, names: advice.group.map { [$0] } ?? []) {
                advice.text
            }
        }
    }
}

extension TuningAdvice {
    var text: String {
        var lines = [
            "Workload: \(workloadText)",
            "Profile:  \(requests.counted("request")) in \(seconds.durationText)",
        ]
        if let shares {
            lines.append(
                "I/O mix:  \(shares.smallFiles)% metadata and small files, \(shares.vmImages)% "
                    + "I/O smaller than 128 KiB, \(shares.largeFiles)% larger I/O")
        }
        if !appliedGroups.isEmpty {
            lines.append("Applied:  \(appliedGroups.joined(separator: ", "))")
        }
        lines.append("Advice:   \(verdictText)")
        lines += Self.section(
            "Statistics are missing from \(missingBricks.count.counted("brick"))",
            missingBricks.map { "\($0.name): \($0.message)".onOneLine })
        lines += Self.section("Reasons", reasons) + Self.section("Caveats", caveats)
        if let command { lines += ["", "To apply:", "  \(command)"] }
        if let undo { lines += ["To undo:", "  \(undo)"] }
        return lines.map { $0 + "\n" }.joined()
    }

    private var workloadText: String {
        switch workload {
        case .smallFiles: "small files"
        case .vmImages: "VM images or databases"
        case .largeFiles: "large files"
        case .mixed: "mixed"
        case .unknown: "unknown"
        }
    }

    private var verdictText: String {
        switch verdict {
        case .applyGroup: "apply option group \(group ?? "")"
        case .alreadyApplied: "no changes needed; the recommended option group is already applied"
        case .defaults where appliedGroups.isEmpty: "the defaults are right for this workload"
        case .defaults:
            "no changes suggested; no option group is expected to outperform the defaults for "
                + "this workload"
        case .keepOptions: "keep the current options"
        case .tooLittleData: "not enough I/O recorded; run your usual workload, then try again"
        }
    }

    private static func section(_ title: String, _ items: [String]) -> [String] {
        items.isEmpty ? [] : ["", "\(title):"] + items.map { "  - \($0)" }
    }
}
