import FoundationEssentials
import Synchronization

/// The package's handwritten Swift sources, excluding generated files and the option map.
struct SourceTree {
    struct File: CustomStringConvertible {
        /// Relative to the package's root.
        let path: String
        let lines: [Substring]
        var description: String { path }
        var lineCount: Int { lines.count - 1 }
    }

    static let root = #filePath.split(separator: "/", omittingEmptySubsequences: false)
        .dropLast(3).joined(separator: "/")

    static func text(_ path: String) throws -> String {
        try String(contentsOfFile: root + "/" + path, encoding: .utf8)
    }

    /// Each directory is read once, because every test of a suite runs the suite's `init`.
    private static let cache = Mutex<[String: [File]]>([:])

    static func files(below directory: String) throws -> [File] {
        try cache.withLock { cache in
            let files = try cache[directory] ?? read(below: directory)
            cache[directory] = files
            return files
        }
    }

    private static func read(below directory: String) throws -> [File] {
        try FileManager.default.subpathsOfDirectory(atPath: root + "/" + directory).sorted()
            .filter { $0.hasSuffix(".swift") && !isGenerated($0) }
            .map { path in
                let text = try text(directory + "/" + path)
                let lines = text.split(separator: "\n", omittingEmptySubsequences: false)
                return File(path: directory + "/" + path, lines: lines)
            }
    }

    private static func isGenerated(_ path: String) -> Bool {
        path.hasSuffix(".pb.swift") || path.hasSuffix(".grpc.swift") || path.contains("OptionRows+")
    }
}

/// The targets that Package.swift declares for `Sources`.
struct Manifest {
    /// Named after the function that declares the target.
    enum Layer: String, CaseIterable {
        case value, core, machinery, contract, feature, service, program

        var height: Int { Self.allCases.firstIndex(of: self) ?? 0 }
    }

    struct Target {
        let name: String
        let layer: Layer
        /// Relative to the package's root.
        let directory: String
    }

    let targets: [Target]
    let testTargets: Set<String>

    init(_ text: String) {
        let list = String(text.split(separator: "targets: [\n").last ?? "")
        let call = /(?m)^        (\w+)\(\s*"([^"]+)"(?:,\s+at: "([^"]+)")?/
        targets = list.matches(of: call).compactMap { match in
            guard var layer = Layer(rawValue: String(match.1)) else { return nil }
            let name = String(match.2)
            let directory =
                switch layer {
                case .value: "Shared/Values/\(name)"
                case .core: "Shared/Cores/\(name)"
                case .machinery: "Shared/Machinery/\(name)"
                case .contract: "Shared/Contracts/\(name)"
                case .feature: "Features"
                case .service: String(match.3 ?? "")
                case .program: "\(name)/Program"
                }
            // These two are outside the directories of their layers.
            layer = ["VolumeData": .contract, "FeatureCommands": .service][name] ?? layer
            return Target(name: name, layer: layer, directory: "Sources/" + directory)
        }
        testTargets = Set(
            list.matches(of: /(?m)^        tests\(\s*"([^"]+)"/).map { String($0.1) })
    }

    func target(of file: SourceTree.File) -> Target? {
        let parts = file.path.split(separator: "/")
        guard parts[1] == "Features" else {
            return targets.first { file.path.hasPrefix($0.directory + "/") }
        }
        // Features/Quota/Node/… and Features/Node.swift both belong to FeatureNode.
        return self["Feature" + (parts.count > 3 ? parts[3] : parts[2].prefix { $0 != "." })]
    }

    subscript(name: String) -> Target? { targets.first { $0.name == name } }
}
