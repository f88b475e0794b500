import GD2Error
import RESTAPI
import StoreAPI
import StoreMirror
import VolumeOptions

/// Option groups, both GlusterFS's built-in groups and user-defined groups.
struct OptionGroups: Sendable {
    let store: any KeyValueStore
    let mirror: StoreMirror
    let tables: InstalledOptionTable

    /// A request to set options, with its groups expanded.
    struct Spec {
        var set: [String: String] = [:]
        var reset: [String] = []
    }

    /// Expands `group NAME` as in glusterd, and `NAME on` or `NAME off` as in GlusterD2. An option
    /// that is set explicitly overrides the group's value.
    func expanded(_ changes: [String: String]) throws -> Spec {
        var spec = Spec()
        var named: [String: String] = [:]
        for (name, value) in changes.sorted(by: { $0.key < $1.key }) {
            if name == "group" {
                guard let group = try group(named: value) else { throw unknown(value) }
                spec.set.merge(group.options) { $1 }
            } else if !isOption(name), let group = try group(named: name) {
                switch value {
                case "on": spec.set.merge(group.options) { $1 }
                case "off": spec.reset += group.options.keys
                default:
                    throw GD2Error(
                        .invalid, "option group \(name) must be on or off, not \"\(value)\"")
                }
            } else {
                named[name] = value
            }
        }
        for name in named.keys {
            guard let key = try? tables.current.key(for: name) else { continue }
            spec.set[key] = nil
            spec.reset.removeAll { $0 == key }
        }
        spec.set.merge(named) { $1 }
        spec.reset.removeAll { spec.set[$0] != nil }
        return spec
    }

    /// A user-defined group takes precedence, because it predates a built-in group of its name.
    func group(named name: String) throws -> OptionGroup? {
        try userGroup(named: name) ?? OptionGroup.builtIn(named: name)
    }

    private func userGroup(named name: String) throws -> OptionGroup? {
        guard let keys = mirror.view.identity?.keys,
            let value = mirror.view.values[keys.optionGroup(name)]
        else { return nil }
        let stored = try RecordCoding.decode(StoredOptionGroup.self, from: value.value)
        return OptionGroup(name: name, description: stored.description, options: stored.options)
    }

    /// Returns the built-in groups, then the user-defined groups, each sorted by name.
    func list() throws -> [OptionGroup] {
        guard let prefix = mirror.view.identity?.keys.optionGroups else {
            return OptionGroup.builtIn
        }
        let names = mirror.view.values.below(prefix).map(\.key).sorted()
        let own = try names.compactMap { try userGroup(named: String($0.dropFirst(prefix.count))) }
        return OptionGroup.builtIn.filter { !names.contains(prefix + $0.name) } + own
    }

    /// Creates a user-defined group. Its values are validated as far as possible without a volume.
    func create(_ info: OptionGroupInfo, _ changeRequest: ChangeRequest) async throws -> OptionGroup
    {
        let group = try creatable(info)
        let record = StoredOptionGroup(description: group.description, options: group.options)
        let keys = try await mirror.identity(of: store).keys
        let key = keys.optionGroup(info.name)
        let result = try await store.txn(
            if: [.createRevision(key: key, equals: 0)] + changeRequest.conditions(keys),
            then: [.put(key: key, value: try RecordCoding.encode(record))]
                + changeRequest.keeping(keys, answer: StoredAnswer(status: 200, json: group.info)))
        guard result.succeeded else { throw exists(info.name) }
        try await mirror.see(result.revision)
        return group
    }

    /// Returns the group that `info` describes, validated as far as possible without a volume.
    func creatable(_ info: OptionGroupInfo) throws -> OptionGroup {
        guard OptionGroup.isName(info.name), !isOption(info.name) else {
            throw GD2Error(
                .invalid,
                "invalid option group name \"\(info.name)\": it must consist of 1 to 64 "
                    + "letters, digits, dots, hyphens and underscores, "
                    + "and must not be the name of an option"
            )
        }
        guard OptionGroup.builtIn(named: info.name) == nil else {
            throw GD2Error(
                .conflict, "cannot create option group \(info.name): a built-in group has that name"
            )
        }
        guard !info.options.isEmpty, info.options.count <= Limits.optionsAtOnce else {
            throw GD2Error(
                .invalid, "an option group must have 1 to \(Limits.optionsAtOnce) options")
        }
        try tables.owned.refuse(info.options.map(\.name), of: "NAME", tables.current)
        var options: [String: String] = [:]
        for option in info.options {
            let (key, value) = try validating { () throws(OptionError) in
                try tables.current.validate(option.name, option.onValue)
            }
            options[key] = value
        }
        try validating { () throws(OptionError) in
            try tables.current.checkSize(of: options)
        }
        let description = info.description ?? ""
        guard description.utf8.count <= Limits.groupDescriptionBytes else {
            throw GD2Error(
                .invalid,
                "the description is too long: \(description.utf8.count) bytes (the limit is "
                    + "\(Limits.groupDescriptionBytes))"
            )
        }
        return OptionGroup(
            name: info.name, description: description, options: options)
    }

    /// Volumes to which the group was applied keep their options.
    func delete(_ name: String, _ changeRequest: ChangeRequest) async throws {
        _ = try deletable(name)
        let keys = try await mirror.identity(of: store).keys
        let result = try await store.txn(
            if: changeRequest.conditions(keys),
            then: [.delete(key: keys.optionGroup(name))]
                + changeRequest.keeping(keys, answer: StoredAnswer(status: 204)))
        if !result.succeeded { try await changeRequest.checkConditions(keys, store) }
        try await mirror.see(result.revision)
    }

    func deletable(_ name: String) throws -> OptionGroup {
        if let group = try userGroup(named: name) { return group }
        guard OptionGroup.builtIn(named: name) == nil else {
            throw GD2Error(.invalid, "cannot delete group \(name): it is built in")
        }
        throw unknown(name)
    }

    func exists(_ name: String) -> GD2Error {
        GD2Error(.conflict, "group \(name) already exists; delete it first")
    }

    private func unknown(_ name: String) -> GD2Error {
        GD2Error(.notFound, "option group \(name) does not exist; see glustercli volume group list")
    }

    func isOption(_ name: String) -> Bool {
        (try? tables.current.key(for: name)) != nil
    }
}

extension OptionGroup {
    var info: OptionGroupInfo {
        OptionGroupInfo(
            name: name,
            options: options.sorted { $0.key < $1.key }
                .map { OptionGroupInfo.Option(name: $0.key, onValue: $0.value) },
            description: description)
    }
}
