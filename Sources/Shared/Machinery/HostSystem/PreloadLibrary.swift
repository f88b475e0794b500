import FoundationEssentials

/// A library that corrects a GlusterFS program. It is installed with gd2's executables.
package enum PreloadLibrary: String {
    /// Keeps a heal from writing random times, and a full heal from ending early
    /// (packaging/heal-guard).
    case heal
    /// Prevents a crash of clients that use TLS (packaging/tls-guard).
    case tls

    /// Returns `command` with this library preloaded, or unchanged if the library is not installed.
    /// `variables` have the form `NAME=VALUE`.
    package func wrapping(_ command: [String], setting variables: [String] = []) -> [String] {
        guard let path else { return command }
        return ["/usr/bin/env", "LD_PRELOAD=\(path)"] + variables + command
    }

    /// Nil if the library is not installed.
    package var path: String? {
        let own = try? FileManager.default.destinationOfSymbolicLink(atPath: "/proc/self/exe")
        guard let own, let slash = own.lastIndex(of: "/") else { return nil }
        let library = "\(own[..<slash])/preload/libgd2-\(rawValue).so"
        return FileStatus(library) == nil ? nil : library
    }
}
