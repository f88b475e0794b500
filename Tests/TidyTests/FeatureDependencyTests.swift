import Testing

/// Features share modules, so imports don't show their dependencies. Here, a feature depends on
/// another if it names one of that feature's top-level types. Members of extensions are not seen.
@Suite struct FeatureDependencyTests {
    /// Each feature, and the features that it may use.
    private static let allowed: [String: Set<String>] = [
        "Backups": ["Devices", "Quota", "Snapshots"],
        "BlockVolumes": ["Devices"],
        "Devices": ["Reattach", "Snapshots"],
        "Exports": ["SharedStorage"],
        "GlusterTools": ["GeoReplication"],
        "GlusterdImport": ["GeoReplication", "Snapshots"],
        "Hooks": ["GlusterdImport"],
        "NodeReplacement": ["Devices", "Exports"],
        "Reattach": ["Quota"],
        "Repair": ["Devices"],
        "Salvage": ["Devices", "Quota"],
        "SharedStorage": ["Snapshots"],
        "Snapshots": ["GeoReplication"],
    ]

    private static let keywords: Set<Substring> = [
        "actor", "class", "enum", "protocol", "struct", "typealias",
    ]

    private struct Names {
        var used: Set<Substring> = []
        /// Includes nested and private types, which hide another feature's type of the same name.
        var declared: Set<Substring> = []
        var exported: Set<Substring> = []
    }

    @Test func featuresUseExactlyTheListedFeatures() throws {
        let features = try Self.namesByFeature()
        #expect(Set(Self.allowed.keys).isSubset(of: features.keys))
        for (feature, names) in features {
            let foreign = names.used.subtracting(names.declared)
            for (other, offered) in features {
                let types = foreign.intersection(offered.exported).sorted()
                if Self.allowed[feature]?.contains(other) == true {
                    #expect(!types.isEmpty, "\(feature) no longer uses \(other): remove the pair")
                } else {
                    #expect(types.isEmpty, "\(feature) must not use \(types) of \(other)")
                }
            }
        }
    }

    @Test func listedDependenciesHaveNoCycle() {
        var remaining = Self.allowed
        while true {
            let names = Set(remaining.keys)
            remaining = remaining.filter { !$0.value.isDisjoint(with: names) }
            if remaining.count == names.count { break }
        }
        #expect(remaining.isEmpty)
    }

    private static func namesByFeature() throws -> [String: Names] {
        var features: [String: Names] = [:]
        for file in try SourceTree.files(below: "Sources") {
            let parts = file.path.split(separator: "/")
            guard parts.count > 3, parts[1] == "Features" else { continue }
            var names = features[String(parts[2])] ?? Names()
            for line in file.lines {
                let found = identifiers(in: line)
                names.used.formUnion(found)
                for (keyword, name) in zip(found, found.dropFirst())
                where keywords.contains(keyword) && name.first?.isUppercase == true {
                    names.declared.insert(name)
                    if !line.hasPrefix(" "), found[0] != "private" { names.exported.insert(name) }
                }
            }
            features[String(parts[2])] = names
        }
        return features
    }

    /// Leaves out comment lines and string literals.
    private static func identifiers(in line: Substring) -> [Substring] {
        if line.drop(while: { $0 == " " }).hasPrefix("//") { return [] }
        let pieces: [Substring] = line.split(separator: "\"", omittingEmptySubsequences: false)
        var found: [Substring] = []
        for (index, piece) in pieces.enumerated() where index.isMultiple(of: 2) {
            found += piece.split(whereSeparator: { !$0.isLetter && !$0.isNumber })
        }
        return found
    }
}
