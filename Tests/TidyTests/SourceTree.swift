import FoundationEssentials
import Synchronization

/// The package's Swift sources that a person writes: generated files and the option map are not.
struct SourceTree {
    struct File: CustomStringConvertible {
        /// Below the package's root.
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

    static func files(below folder: String) throws -> [File] {
        try cache.withLock { cache in
            let files = try cache[folder] ?? read(below: folder)
            cache[folder] = files
            return files
        }
    }

    private static func read(below folder: String) throws -> [File] {
        try FileManager.default.subpathsOfDirectory(atPath: root + "/" + folder).sorted()
            .filter { $0.hasSuffix(".swift") && !isGenerated($0) }
            .map { path in
                let text = try text(folder + "/" + path)
                let lines = text.split(separator: "\n", omittingEmptySubsequences: false)
                return File(path: folder + "/" + path, lines: lines)
            }
    }

    private static func isGenerated(_ path: String) -> Bool {
        path.hasSuffix(".pb.swift") || path.hasSuffix(".grpc.swift") || path.contains("OptionRows+")
    }
}

/// The targets that Package.swift declares for `Sources`.
struct Manifest {
    /// By the function that declares it.
    enum Layer: String, CaseIterable {
        case value, core, machinery, contract, featureAPI, builtIn, feature, client
        case featureCommands, featureList
        case commands, glusterFront, service, program

        var height: Int { Self.allCases.firstIndex(of: self) ?? 0 }
    }

    struct Target {
        let name: String
        let layer: Layer
        /// Below the package's root; a file where the target is one.
        let folder: String
    }

    let targets: [Target]
    let testTargets: Set<String>

    init(_ text: String) {
        let list = String(text.split(separator: "targets: [\n").last ?? "")
        let call = /(?m)^        (\w+)\(\s*"([^"]+)"(?:, of: "([^"]+)")?/
        targets = list.matches(of: call).compactMap { match in
            guard let layer = Layer(rawValue: String(match.1)) else { return nil }
            let name = String(match.2)
            return Target(
                name: name, layer: layer,
                folder: Self.folder(of: name, layer, owner: match.3.map(String.init)))
        }
        testTargets = Set(
            list.matches(of: /(?m)^        tests\(\s*"([^"]+)"/).map { String($0.1) })
    }

    private static func folder(of name: String, _ layer: Layer, owner: String?) -> String {
        let parent = owner?.contains("/") == true ? "Sources" : "Sources/Features"
        return switch layer {
        case .value: "Sources/Shared/Values/\(name)"
        case .core: "Sources/Shared/Cores/\(name)"
        case .machinery: "Sources/Shared/Machinery/\(name)"
        case .contract: "Sources/Shared/Contracts/\(name)"
        case .builtIn: "Sources/Shared/\(name)"
        case .feature: "Sources/Features/\(owner ?? name)"
        case .client: "Sources/\(owner ?? name)/Client"
        case .featureAPI: "\(parent)/\(owner ?? name)/API"
        case .featureCommands: "\(parent)/\(owner ?? name)/Commands"
        case .featureList: "Sources/Features/\(owner ?? name)"
        case .commands: "Sources/\(owner ?? name)/Commands"
        case .glusterFront: "Sources/\(owner ?? name)/Gluster"
        case .service: "Sources/\(owner ?? name)/Service"
        case .program: "Sources/\(name)/Program"
        }
    }

    /// The target that `file` belongs to: a target's folder may lie in another's.
    func target(of file: SourceTree.File) -> Target? {
        targets.filter { file.path == $0.folder || file.path.hasPrefix($0.folder + "/") }
            .max { $0.folder.count < $1.folder.count }
    }

    subscript(name: String) -> Target? { targets.first { $0.name == name } }
}
