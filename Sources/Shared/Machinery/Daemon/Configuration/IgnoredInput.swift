import Logging

/// Files and environment variables that look like settings but have no effect.
struct IgnoredInput {
    var files: [String]
    var variables: [String]
    var unknownVariables: [String]

    private static let expected = ConfigurationDirectory.fileNames.joined(separator: ", ")

    /// The lines that `--check-config` prints.
    var text: String {
        let warnings = files.map {
            "warning: \($0) is ignored; the supported file names are \(Self.expected)\n"
        }
        let notes = variables.map {
            "note: \($0) is ignored; it was set by Kubernetes or Docker and is not a gd2 setting\n"
        }
        let unknown = unknownVariables.map {
            "warning: \($0) is ignored; this program has no such setting (see --show-config)\n"
        }
        return (warnings + unknown + notes).joined()
    }

    func report(to log: Logger) {
        for file in files {
            log.warning(
                "configuration file ignored",
                metadata: ["file": "\(file)", "expected": "\(Self.expected)"])
        }
        for variable in unknownVariables {
            log.warning(
                "unknown environment variable ignored", metadata: ["variable": "\(variable)"])
        }
        for variable in variables {
            log.info("environment variable ignored", metadata: ["variable": "\(variable)"])
        }
    }
}
