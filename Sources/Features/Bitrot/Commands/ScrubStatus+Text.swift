package import FeatureAPI

extension ScrubStatus {
    /// `HOST:/BRICK/PATH` of each corrupted file.
    var corruptedPaths: [String] {
        nodes.flatMap { node in
            node.corrupted.map { file in
                file.path.isEmpty
                    ? "\(node.name):\(file.brick) gfid \(file.gfid)"
                    : "\(node.name):\(file.brick)\(file.path)"
            }
        }
    }

    /// With gluster's wording (cli-rpc-ops.c, gf_cli_print_bitrot_scrub_status), because scripts
    /// parse it.
    package var text: String {
        let line = String(repeating: "=", count: 57)
        var lines = [
            "\nVolume name : \(volume)", "State of scrub: \(state)", "Scrub impact: \(throttle)",
            "Scrub frequency: \(frequency)", "Bitrot error log location: \(signerLog)",
            "Scrubber error log location: \(scrubberLog)",
        ]
        for node in nodes {
            let time = node.lastTime.isEmpty ? "Scrubber pending to complete." : node.lastTime
            lines += [
                "\n\(line)", "Node: \(node.name)",
                "Number of Scrubbed files: \(node.scrubbedFiles)",
                "Number of Skipped files: \(node.skippedFiles)",
                "Last completed scrub time: \(time)",
                "Duration of last scrub (D:M:H:M:S): \(Self.duration(node.lastSeconds))",
                "Error count: \(node.errorCount)",
            ]
            if !node.objects.isEmpty { lines += ["Corrupted object's [GFID]:"] + node.objects }
        }
        for node in missing {
            lines += ["\n\(line)", "Node: \(node.name)", "Status unavailable: \(node.message)"]
        }
        return (lines + [line]).map { $0 + "\n\n" }.joined()
    }

    private static func duration(_ seconds: String) -> String {
        let seconds = Int(seconds) ?? 0
        return "\(seconds / 86_400):\(seconds / 3_600 % 24):\(seconds / 60 % 60):\(seconds % 60)"
    }
}
