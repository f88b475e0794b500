import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI
import StoreAPI
import StoreMirror
import VolumeOptions

/// Sets, resets and shows volume options and cluster options.
struct OptionChanges: Sendable {
    let cluster: ClusterAccess
    let tables: InstalledOptionTable
    var store: any KeyValueStore { cluster.store }
    private var mirror: StoreMirror { cluster.mirror }
    var table: OptionTable { tables.current }

    var groups: OptionGroups { OptionGroups(store: store, mirror: mirror, tables: tables) }

    /// A volume's options after a change.
    struct Altered: Sendable {
        var options: [String: String]
        /// The keys named in the request or, if it named none, the keys whose value changed.
        var touched: Set<String>
        /// The values as the user typed them.
        var typed: [String: String] = [:]
    }

    /// Sets all of `changes` or none. Returns the keys that need a brick restart to take effect.
    func set(
        _ changes: [String: String], of volume: Volume, _ changeRequest: ChangeRequest
    ) async throws -> [String] {
        try await update(volume, changeRequest, setting(changes, of: volume))
    }

    /// Resets options, or all unprotected options if `names` is nil. Returns the keys that need a
    /// brick restart to take effect.
    func reset(
        _ names: [String]?, of volume: Volume, force: Bool, _ changeRequest: ChangeRequest
    ) async throws -> [String] {
        try await update(volume, changeRequest, resetting(names, of: volume, force: force))
    }

    func setting(
        _ changes: [String: String], of volume: Volume
    ) throws -> (Volume) throws -> Altered {
        let spec = try groups.expanded(tables.owned.resolved(changes))
        try tables.owned.refuse(Array(spec.set.keys) + spec.reset, of: "\(volume.name)", table)
        let change = try applying(spec, to: volume)
        return { volume in
            let altered = try change(volume)
            try dependencies(of: volume).check(altered.options, isForced: false)
            return altered
        }
    }

    /// Sets and resets options in one write, on behalf of a feature. The feature must already have
    /// checked that the volume's state allows the change.
    func apply(
        _ spec: OptionGroups.Spec, to volume: Volume, _ changeRequest: ChangeRequest
    ) async throws {
        let change = try applying(spec, to: volume)
        _ = try await update(volume, changeRequest) { volume in
            var volume = volume
            volume.head.state = .created
            return try change(volume)
        }
    }

    private func applying(
        _ spec: OptionGroups.Spec, to volume: Volume
    ) throws -> (Volume) throws -> Altered {
        guard spec.set.count + spec.reset.count <= Limits.optionsAtOnce else {
            throw GD2Error(
                .tooLarge, "too many options: the limit is \(Limits.optionsAtOnce) per request")
        }
        guard !spec.set.isEmpty || !spec.reset.isEmpty else {
            throw GD2Error(.invalid, "no options specified: expected KEY VALUE pairs")
        }
        let standard = CreateOptions.afterReset(of: volume)
        return { volume in
            var volume = volume
            let state = cluster.reader.current
            let hadClients = volume.options[AccessRules.allowKey] != nil
            for key in spec.reset { volume.options[key] = standard[key] }
            if hadClients {
                volume.options = try state.addingDefaultClients(to: volume.options, of: volume)
            }
            let values = try validating { () throws(OptionError) in
                try table.validate(spec.set, of: volume)
            }
            try table.checkOpVersion(of: values.keys, state)
            let options = volume.options.merging(values) { $1 }
            try check(resetting: spec.reset, of: volume, leaving: options)
            return Altered(
                options: options, touched: Set(values.keys).union(spec.reset),
                typed: table.typed(spec.set))
        }
    }

    func resetting(
        _ names: [String]?, of volume: Volume, force: Bool
    ) throws -> (Volume) throws -> Altered {
        var keys: [String]?
        if let names {
            let given = try names.flatMap { name in
                if !groups.isOption(name), let group = try groups.group(named: name) {
                    return Array(group.options.keys)
                }
                return [
                    try validating { () throws(OptionError) in
                        try table.key(for: name)
                    }
                ]
            }
            for key in given where table.entry(key)?.isGlobal == true && volume.options[key] == nil
            {
                throw GD2Error(
                    .invalid,
                    "cannot reset \(key) on volume \(volume.name): it is a cluster option; use "
                        + "glustercli volume reset all \(key)")
            }
            let held = given.filter { table.entry($0)?.isProtected == true && !force }
            guard held.isEmpty else {
                throw GD2Error(
                    .conflict,
                    "cannot reset protected \(held.count == 1 ? "option" : "options") "
                        + "\(held.joined(separator: ", ")): a reset could break a feature that "
                        + "the volume uses; to reset anyway, add --force"
                )
            }
            try tables.owned.refuse(given, of: "\(volume.name)", table)
            keys = given
        }
        let standard = CreateOptions.afterReset(of: volume)
        return { [keys] volume in
            var options = volume.options
            let dependencies = dependencies(of: volume)
            let all = options.keys.filter {
                if dependencies.valueAfterReset(of: $0) != nil { return true }
                return !tables.owned.isReserved($0) && !dependencies.survivesReset($0)
                    && (force || table.entry($0)?.isProtected != true)
            }
            // Options revert to the values of a new volume. A full reset keeps the address family.
            for key in keys ?? all.filter({ $0 != CreateOptions.addressFamily }) {
                options[key] = dependencies.valueAfterReset(of: key) ?? standard[key]
            }
            if volume.options[AccessRules.allowKey] != nil {
                options = try cluster.reader.current.addingDefaultClients(to: options, of: volume)
            }
            try dependencies.check(options, isForced: force)
            let touched = volume.options.keys.filter { options[$0] != volume.options[$0] }
            try check(resetting: touched, of: volume, leaving: options)
            return Altered(options: options, touched: Set(touched))
        }
    }

    private func dependencies(of volume: Volume) -> OptionDependencies {
        OptionDependencies(volume: volume, required: GeoSessions.requiredOptions(volume))
    }

    private func check(
        resetting keys: some Sequence<String>, of volume: Volume, leaving options: [String: String]
    ) throws {
        try validating { () throws(OptionError) in
            try table.checkReset(of: keys, of: volume, leaving: options)
        }
        var next = volume
        next.options = options
        try cluster.reader.current.networks.check(next)
    }

    func restarting(_ keys: Set<String>, of volume: Volume, to new: [String: String]) -> [String] {
        guard volume.head.state == .started else { return [] }
        let isMultiplexed = ClusterOptions(cluster.reader.current.clusterOptions).isMultiplexed
        let (before, after) = (volume.accessRules, AccessRules(new))
        return keys.filter {
            if cluster.reader.current.removesList($0, from: before, to: after) { return true }
            return table.needsBrickRestart($0) || isMultiplexed && ProcessGroup.depends(on: $0)
        }.sorted()
    }

    private func update(
        _ volume: Volume, _ changeRequest: ChangeRequest, _ change: (Volume) throws -> Altered
    ) async throws -> [String] {
        let keys = try await mirror.identity(of: store).keys
        let key = keys.volumeOptions(volume.id)
        for _ in 0..<Limits.storeTries {
            let view = mirror.view
            guard let known = view.values[key], let head = view.values[keys.volumeHead(volume.id)]
            else {
                throw GD2Error(.notFound, "volume \(volume.name) was deleted by another request")
            }
            let stored = try RecordCoding.decode(StoredOptions.self, from: known.value)
            var current = volume
            (current.options, current.spellings) = (stored.options, stored.spellings ?? [:])
            let altered = try change(current)
            let waiting = restarting(altered.touched, of: current, to: altered.options)
            current.options = altered.options
            current.noteSpellings(altered.typed)
            let value = try RecordCoding.encode(StoredOptions(of: current), updating: known.value)
            // The volume may have been renamed since the request looked it up.
            let owner = try? RecordCoding.decode(VolumeHead.self, from: head.value)
            let events = StoredEvent.options(
                from: stored.options, to: current.options, of: owner ?? volume.head)
            let result = try await cluster.local.write(
                value, at: key,
                if: [
                    .modRevision(key: key, equals: known.modRevision),
                    .createRevision(key: keys.lock("volume/\(volume.name)"), equals: 0),
                    .modRevision(key: keys.volumeHead(volume.id), equals: head.modRevision),
                ] + changeRequest.conditions(keys),
                then: cluster.events.adding(
                    events,
                    to: [.put(key: key, value: value)]
                        + changeRequest.keeping(
                            keys,
                            answer: StoredAnswer(
                                status: 200, headers: Self.restartHeader(waiting),
                                json: VolumePresenter(state: cluster.reader.current).info(current)))
                ))
            try await mirror.see(result.revision)
            if result.succeeded { return waiting }
            try await changeRequest.checkConditions(keys, store)
            let object = "volume/\(volume.name)"
            if let held = try await ObjectLock.holder(of: object, store: store) { throw held }
        }
        throw GD2Error(.conflict, "another request is changing volume \(volume.name); try again")
    }

    /// Sets cluster options. Returns all cluster options that are now set.
    func setCluster(
        _ changes: [String: String], _ changeRequest: ChangeRequest
    ) async throws -> [String: String] {
        try await updateCluster(changeRequest, typed: table.typed(changes), settingCluster(changes))
    }

    /// Resets cluster options, or all of them if `names` is nil. Returns the options that remain
    /// set.
    func resetCluster(_ names: [String]?, _ changeRequest: ChangeRequest) async throws -> [String:
        String]
    {
        try await updateCluster(changeRequest, resettingCluster(names))
    }

    func settingCluster(
        _ changes: [String: String]
    ) throws -> ([String: String]) -> [String: String] {
        guard changes.count <= Limits.optionsAtOnce else {
            throw GD2Error(
                .tooLarge, "too many options: the limit is \(Limits.optionsAtOnce) per request")
        }
        guard !changes.isEmpty else {
            throw GD2Error(.invalid, "no options specified: expected KEY VALUE pairs")
        }
        var values: [String: String] = [:]
        for (key, value) in changes {
            let (key, value) = try validating { () throws(OptionError) in
                try table.validate(key, value, isGlobal: true)
            }
            values[key] = value
        }
        return { [values] options in options.merging(values) { _, new in new } }
    }

    func resettingCluster(
        _ names: [String]?
    ) throws -> ([String: String]) -> [String: String] {
        let keys = try names?.map { name in
            let key = try validating { () throws(OptionError) in
                try table.key(for: name)
            }
            guard table.entry(key)?.isGlobal == true else {
                throw GD2Error(.invalid, OptionError.notGlobal(key: key).description)
            }
            return key
        }
        return { options in
            guard let keys else { return [:] }
            return options.filter { !keys.contains($0.key) }
        }
    }

    private func updateCluster(
        _ changeRequest: ChangeRequest, typed: [String: String] = [:],
        _ change: ([String: String]) -> [String: String]
    ) async throws -> [String: String] {
        let keys = try await mirror.identity(of: store).keys
        let key = keys.clusterOptions
        for _ in 0..<Limits.storeTries {
            guard let known = mirror.view.values[key] else {
                throw GD2Error(
                    .unavailable,
                    "the cluster options have not been loaded from the store (etcd) yet; "
                        + "see systemctl status gd2-store"
                )
            }
            var stored = try RecordCoding.decode(StoredOptions.self, from: known.value)
            let old = stored.options
            stored.options = change(old)
            let spellings = (stored.spellings ?? [:]).noting(typed, of: stored.options)
            stored.spellings = spellings.isEmpty ? nil : spellings
            let value = try RecordCoding.encode(stored, updating: known.value)
            let result = try await cluster.local.write(
                value, at: key,
                if: [.modRevision(key: key, equals: known.modRevision)]
                    + changeRequest.conditions(keys),
                then: cluster.events.adding(
                    StoredEvent.options(from: old, to: stored.options, of: nil),
                    to: [.put(key: key, value: value)]
                        + changeRequest.keeping(
                            keys, answer: StoredAnswer(status: 200, json: stored.options))))
            try await mirror.see(result.revision)
            if result.succeeded { return stored.options }
            try await changeRequest.checkConditions(keys, store)
        }
        throw GD2Error(.conflict, "another request is changing the cluster options; try again")
    }

    /// Returns cluster options with their values as they were typed.
    func addingSpellings(to infos: [VolumeOptionInfo]) -> [VolumeOptionInfo] {
        let view = mirror.view
        guard let known = view.identity.flatMap({ view.values[$0.keys.clusterOptions] }) else {
            return infos
        }
        // An unreadable record has its own finding, and the last readable values stay in effect.
        guard let stored = try? RecordCoding.decode(StoredOptions.self, from: known.value) else {
            return infos
        }
        let typed = stored.spellings?.typedValues(of: stored.options) ?? [:]
        return infos.map { info in
            var info = info
            info.typedValue = typed[info.name]
            return info
        }
    }

    /// Returns the header that lists the options that need a brick restart.
    static func restartHeader(_ keys: [String]) -> [String: String] {
        keys.isEmpty ? [:] : [brickRestartHeader: keys.joined(separator: ",")]
    }

    /// Returns all options, sorted by key, with their values from `options`.
    func list(_ options: [String: String], isGlobal: Bool) -> [VolumeOptionInfo] {
        var seen: Set<String> = []
        var infos: [VolumeOptionInfo] = []
        for entry in table.entries
        where entry.isGlobal == isGlobal && table.isAvailable(entry)
            && seen.insert(entry.key).inserted
        {
            infos.append(info(entry.key, options))
        }
        for key in options.keys where !seen.contains(key) { infos.append(info(key, options)) }
        return infos.sorted { $0.name < $1.name }
    }

    func show(
        _ name: String, _ options: [String: String], isGlobal: Bool
    ) throws -> VolumeOptionInfo {
        let key = try validating { () throws(OptionError) in
            let key = try table.key(for: name)
            let isOfCluster = table.entry(key)?.isGlobal ?? false
            if isOfCluster, !isGlobal { throw .global(key: key) }
            if !isOfCluster, isGlobal { throw .notGlobal(key: key) }
            return key
        }
        return explained(key, options)
    }

    /// Returns all volume and cluster options with their defaults, in the table's order.
    func catalogue() -> [VolumeOptionInfo] {
        var seen: Set<String> = []
        return table.entries.filter { table.isAvailable($0) && seen.insert($0.key).inserted }.map {
            explained($0.key, [:])
        }
    }

    /// Returns the option with its description and accepted values.
    private func explained(_ key: String, _ options: [String: String]) -> VolumeOptionInfo {
        var info = info(key, options)
        guard let entry = table.entry(key) else { return info }
        info.description = entry.description
        info.accepts = table.kind(of: key)?.expectation
        if let kind = table.kind(of: key), kind.value == .bool || !kind.allowed.isEmpty {
            info.choices = kind.value == .bool ? ["on", "off"] : kind.allowed
        }
        info.opVersion = entry.opVersion
        info.needsBrickRestart = table.needsBrickRestart(key)
        return info
    }

    private func info(_ key: String, _ options: [String: String]) -> VolumeOptionInfo {
        let standard = table.defaultValue(key) ?? ""
        return VolumeOptionInfo(
            name: key, value: options[key] ?? standard, modified: options[key] != nil,
            defaultValue: standard,
            optionLevel: table.entry(key)?.level ?? "Basic")
    }
}
