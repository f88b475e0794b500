import FoundationEssentials

/// The directory that holds the daemons' configuration files.
public struct ConfigurationDirectory: Sendable {
    public static let fileNames = [
        "gd2-store.toml", "gd2-rest.toml", "gd2-pmap.toml", "gd2-brickd.toml", "gd2-sender.toml",
        "gd2-csi.toml", "gd2-docker.toml", "gd2-links.toml",
    ]

    let path: String

    public init(path: String = "/etc/gd2") { self.path = path }

    /// Returns the files that look like configuration but that no daemon reads. An unreadable
    /// directory yields none, since the result is only used for warnings.
    public func unreadFiles() -> [String] {
        let names = (try? FileManager.default.contentsOfDirectory(atPath: path)) ?? []
        return names.filter { Self.isMisnamed($0) }.sorted().map { "\(path)/\($0)" }
    }

    /// Returns false for hidden files, backups, certificates and programs.
    static func isMisnamed(_ name: String) -> Bool {
        guard !fileNames.contains(name), !name.hasPrefix(".") else { return false }
        let parts = name.lowercased().split(separator: ".").map { String($0) }
        guard let stem = parts.first, let suffix = parts.last else { return false }
        if parts.count == 1 { return fileNames.contains(stem + ".toml") }
        if suffix == "toml" { return true }
        let suffixes = ["conf", "config", "cfg", "ini", "json", "tml", "txt", "yaml", "yml"]
        return (stem.hasPrefix("gd2") || stem.hasPrefix("gluster")) && suffixes.contains(suffix)
    }
}
