import Testing

/// The project conventions that can be checked automatically (docs/architecture.md,
/// CONTRIBUTING.md).
@Suite struct TidyTests {
    private let manifest: Manifest
    private let sources: [SourceTree.File]
    private let tests: [SourceTree.File]

    init() throws {
        manifest = Manifest(try SourceTree.text("Package.swift"))
        sources = try SourceTree.files(below: "Sources")
        tests = try SourceTree.files(below: "Tests")
    }

    @Test func everySourceFileBelongsToATarget() {
        #expect(manifest["GlusterModel"]?.layer == .value)
        #expect(manifest["gd2-brickd"]?.layer == .program)
        for file in sources {
            #expect(manifest.target(of: file) != nil, "Package.swift has no target for \(file)")
        }
    }

    @Test func directoriesHaveAtMostFifteenFiles() {
        let directories = Dictionary(grouping: sources + tests) { file in
            file.path.split(separator: "/").dropLast().joined(separator: "/")
        }
        for (directory, files) in directories {
            #expect(files.count <= 15, "\(directory) has \(files.count) files: split it by subject")
        }
    }

    @Test func filesStayWithin400LinesAnd100Columns() {
        for file in sources + tests {
            #expect(file.lineCount <= 400, "\(file) has \(file.lineCount) lines")
            for (number, line) in file.lines.enumerated()
            where line.utf8.count > 100 && line.count > 100 {
                Issue.record("\(file):\(number + 1) has \(line.count) columns")
            }
        }
    }

    @Test func sourcesContainNoForbiddenConstructs() {
        let forbidden = [
            "fatalError(", "try!", "@unchecked Sendable", "FIXME", "Task {", "Task{", "Task(",
            "Task.detached", "Task.init", "Task.immediate",
        ]
        for file in sources {
            let text = file.lines.joined(separator: "\n")
            for word in forbidden where text.contains(word) {
                for (number, line) in file.lines.enumerated() where has(line, word) {
                    Issue.record("\(file):\(number + 1): \(line)")
                }
            }
        }
    }

    /// A task-local function crashes only in release builds (docs/internals/build.md).
    @Test func noTaskLocalHoldsAFunction() {
        for file in sources {
            for line in file.lines where line.contains("@TaskLocal") && line.contains("->") {
                Issue.record("\(file): \(line)")
            }
        }
    }

    /// Whether `word` occurs outside a longer identifier: `addTask {` does not match `Task {`.
    private func has(_ line: Substring, _ word: String) -> Bool {
        line.ranges(of: word).contains { range in
            guard range.lowerBound > line.startIndex else { return true }
            let before = line[line.index(before: range.lowerBound)]
            return !(before.isLetter || before.isNumber || before == "_")
        }
    }

    /// Waking a task blocks while the task is being cancelled, and the cancellation handler may be
    /// waiting for the same lock.
    @Test func noTaskIsWokenUnderALock() {
        for file in sources {
            var depth: Int?
            var now = 0
            for (number, line) in file.lines.enumerated() {
                if depth == nil, line.contains("withLock") { depth = now }
                now += line.count { $0 == "{" } - line.count { $0 == "}" }
                let wakes = [".yield(", ".finish()", ".resume("].contains { line.contains($0) }
                if depth != nil, wakes, !line.contains("// There is no reader yet") {
                    Issue.record("\(file):\(number + 1): \(line)")
                }
                if depth.map({ now <= $0 }) == true { depth = nil }
            }
        }
    }

    /// Exceptions to the rule against imports within a layer, with their reasons.
    private static let sideways: [String: Set<String>] = [
        "BrickFormat": ["HostSystem"],
        "Certificates": ["HostSystem", "Networks"],
        "Daemon": ["EventLoops", "HostSystem"],
        "LocalGRPC": ["EventLoops", "Traces"],
        "Processes": ["HostSystem"],
        "XlatorTables": ["HelperProgram", "HostSystem"],
        "Volgen": ["VolumeOptions"],  // The option map assigns each option to an xlator.
        "Disks": ["Feature"],  // The drivers run their programs through `NodeTools`.
        "Feature": ["RESTAPI"],  // Dry runs return a REST API type.
        "GD2Client": ["RESTAPI"],  // The client of the REST API.
        "StoreAPI": ["EtcdAPI"],  // The gateway passes etcd's own messages.
        "StoreMirror": ["StoreAPI"],  // A view holds values from the store API.
        "VolumeData": ["Feature", "RESTAPI"],
        "FeatureModel": ["FeatureAPI"],
        "FeatureControl": ["FeatureAPI", "FeatureModel"],
        "FeatureNode": ["FeatureAPI", "FeatureModel"],
        "RESTGateway": ["RESTControl"],
        "CSIService": ["Claims"],
        "DockerService": ["Claims"],
        "FeatureCommands": ["CLIClient"],
        "CLICommands": ["CLIClient", "ClusterFormat", "FeatureCommands"],
        "GlusterFront": ["CLIClient", "CLICommands", "FeatureCommands"],
    ]

    @Test func importsPointToLowerLayers() {
        for file in sources {
            guard let target = manifest.target(of: file) else { continue }
            for name in imports(of: file) {
                guard let other = manifest[name], other.layer.height >= target.layer.height
                else { continue }
                #expect(
                    other.layer == target.layer
                        && Self.sideways[target.name]?.contains(name) == true,
                    "\(file), a \(target.layer), imports \(name), a \(other.layer)")
            }
        }
    }

    @Test func everyAllowedSidewaysImportIsUsed() {
        for (target, names) in Self.sideways {
            let imported = sources.filter { manifest.target(of: $0)?.name == target }
                .flatMap(imports)
            #expect(names.isSubset(of: imported), "\(target) does not import all of \(names)")
        }
    }

    @Test func valueAndCoreLayersDoNoIO() {
        let forbidden: Set = [
            "Foundation", "FoundationEssentials", "Glibc", "Logging", "Synchronization",
        ]
        for file in sources {
            guard let layer = manifest.target(of: file)?.layer, layer == .value || layer == .core
            else { continue }
            for name in imports(of: file) {
                #expect(!forbidden.contains(name), "\(file) imports \(name)")
                #expect(manifest[name] != nil, "\(file) imports \(name), a foreign package")
            }
        }
    }

    @Test(arguments: [
        ("gd2-store", ["Model"]), ("gd2-pmap", ["Model"]), ("gd2-rest", ["Model", "Control"]),
        ("gd2-brickd", ["Model", "Node"]), ("glustercli", ["Commands"]), ("gd2-csi", []),
        ("gd2-docker", []), ("gd2-links", []),
    ])
    func eachProgramLinksOnlyItsPartOfTheFeatures(program: String, parts: [String]) {
        var linked: Set = [program]
        var waiting = [program]
        while let name = waiting.popLast() {
            let imported = sources.filter { manifest.target(of: $0)?.name == name }.flatMap(imports)
            waiting += imported.filter { linked.insert($0).inserted }
        }
        let found = ["Model", "Control", "Node", "Commands"].filter {
            linked.contains("Feature" + $0)
        }
        #expect(found == parts)
    }

    @Test func codeThatChangesTheClusterImportsNoHTTP() {
        let files = sources.filter { $0.path.contains("/Control/") }
        #expect(files.count > 100)
        for file in files {
            for name in imports(of: file) where name.contains(/HTTP|Hummingbird/) {
                Issue.record("\(file) imports \(name)")
            }
        }
    }

    /// Targets below the services that have no tests of their own, and what tests them instead.
    private static let untested: [String: String] = [
        "BrickAPI": "a contract; e2e",
        "HelperProgram": "runs programs; XlatorTablesTests",
    ]

    @Test func targetsBelowTheServicesHaveTests() {
        for target in manifest.targets where target.layer.height < Manifest.Layer.feature.height {
            let lines = sources.filter { manifest.target(of: $0)?.name == target.name }
                .map(logicLines).reduce(0, +)
            let has = manifest.testTargets.contains(target.name + "Tests")
            if Self.untested[target.name] != nil {
                #expect(!has, "\(target.name) has tests: take it off the list")
            } else {
                #expect(has || lines <= 50, "\(target.name) has \(lines) lines and no tests")
            }
        }
    }

    @Test func everyFeatureHasTests() {
        let names = sources.map { $0.path.split(separator: "/") }
            .filter { $0[1] == "Features" && $0.count > 3 }.map { $0[2] }
        #expect(names.contains("Quota"))
        for name in Set(names) {
            #expect(tests.contains { $0.path.hasPrefix("Tests/Features/\(name)Tests/") }, "\(name)")
        }
    }

    private func imports(of file: SourceTree.File) -> [String] {
        let access: Set<Substring> = ["public", "package", "internal", "private", "fileprivate"]
        return file.lines.compactMap { line in
            guard line.utf8.count < 100, line.contains("import ") else { return nil }
            let fields = line.split(separator: " ").drop {
                $0.hasPrefix("@") || access.contains($0)
            }
            return fields.count == 2 && fields.first == "import"
                ? fields.last.map(String.init) : nil
        }
    }

    /// Counts the lines that are not blank, comments or imports.
    private func logicLines(_ file: SourceTree.File) -> Int {
        let imported = imports(of: file).count
        return file.lines.count { line in
            let code = line.drop { $0 == " " }
            return !code.isEmpty && !code.hasPrefix("//")
        } - imported
    }
}
