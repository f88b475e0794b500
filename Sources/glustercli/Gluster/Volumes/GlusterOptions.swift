import CLIClient
import GD2Error
import RESTAPI
import VolumeOptions

/// The arguments and output of `gluster volume set` and `gluster volume get`.
enum GlusterOptions {
    private static let table = OptionTable.standard
    private static let opVersionKeys = ["cluster.op-version", "cluster.max-op-version"]
    /// Keys of glusterd's option map that no xlator declares.
    private static let undeclared: Set<String> = [
        "cluster.nufa", "cluster.switch", "cluster.strict-readdir", "cluster.readdir-failover",
        "client.own-thread", "client.ta-brick-port", "features.limit-usage",
        "storage.xattr-user-namespace-mode", "config.memory-accounting", "config.transport",
        "features.s3plugin-seckey", "features.s3plugin-keyid", "features.s3plugin-bucketid",
        "features.s3plugin-hostname",
    ]

    /// glusterd omits an unset option if it finds no default, as for the NFS server that is no
    /// longer shipped (GlusterFS glusterd-utils.c, glusterd_get_value_for_vme_entry).
    private static func isListed(_ key: String) -> Bool {
        !undeclared.contains(key) && (!key.hasPrefix("nfs.") || table.mapDefault(key) != nil)
    }

    // MARK: volume set

    /// Parses KEY VALUE pairs. As with glusterd, the last value of a repeated key applies, and
    /// blanks around the items of a list are dropped, except in `user.*` options.
    static func pairs(_ tokens: [String]) throws(SyntaxRefusal) -> [String: String] {
        guard !tokens.isEmpty, tokens.count.isMultiple(of: 2) else { throw SyntaxRefusal() }
        var options: [String: String] = [:]
        for index in stride(from: 0, to: tokens.count, by: 2) {
            let key = tokens[index]
            let value = key.hasPrefix("user.") ? tokens[index + 1] : trimmed(tokens[index + 1])
            guard !value.isEmpty, key != "group" || options[key] == nil else {
                throw SyntaxRefusal()
            }
            options[key] = value
        }
        return options
    }

    private static func trimmed(_ list: String) -> String {
        let items = list.split(separator: ",", omittingEmptySubsequences: false).map { item in
            item.split(whereSeparator: \.isWhitespace).joined(separator: " ")
        }
        return items.joined(separator: ",")
    }

    /// The output of `volume set help` and `help-xml` (GlusterFS glusterd-utils.c,
    /// glusterd_get_volopt_content).
    static func help(_ catalogue: [VolumeOptionInfo], asXML: Bool) -> String {
        var text = ""
        var root = XML("options")
        root.isOnOneLine = true
        for option in catalogue
        where table.entry(option.name)?.isHidden != true && !undeclared.contains(option.name) {
            let value = shown(option.defaultValue)
            let description = shown(option.description ?? "")
            text += "Option: \(option.name)\nDefault Value: \(value)\n"
            text += "Description: \(description)\n\n"
            let fields = [
                XML("defaultValue", value), XML("description", description),
                XML("name", option.name),
            ]
            root.children.append(XML("option", fields))
        }
        return (asXML ? XML.declaration + root.written(0) : text) + "\n"
    }

    // MARK: volume get

    static func isGlobal(_ name: String) -> Bool {
        guard let key = try? table.key(for: name) else { return false }
        return table.entry(key)?.isGlobal == true
    }

    /// Returns the keys and values for the option `name` of a volume. Both can be `all`.
    static func values(
        _ name: String, of volumeName: String, _ cluster: GlusterCluster
    ) async throws -> [(String, String)] {
        let name = name.hasPrefix("user.") ? name : name.lowercased()
        guard volumeName != "all" else {
            let options = try await cluster.get(API.getClusterOptions())
            return try select(name, from: options).map { ($0.name, clusterValue($0)) }
        }
        let volume = try await cluster.volume(volumeName)
        var options = try await cluster.get(API.volumeOptionsGet(volume.id))
        if isGlobal(name) {
            options += try await cluster.get(API.getClusterOptions())
        } else if name == "all" {
            do {
                let shared = try await cluster.get(API.getClusterOptions())
                options += shared.filter { !opVersionKeys.contains($0.name) }
            } catch let error as GD2Error where error.code == .notAllowed {
                writeError("warning: cannot show the cluster-wide options: \(error.message)")
            }
        }
        let copies = volume.replicaCount + (volume.arbiterCount ?? 0)
        return try select(name, from: options).map { option in
            (option.name, volume.typedOptions?[option.name] ?? value(option, copies: copies))
        }
    }

    /// Returns the options that `name` selects, in the order of glusterd's option map.
    static func select(
        _ name: String, from options: [VolumeOptionInfo]
    ) throws(Refusal) -> [VolumeOptionInfo] {
        guard name != "all" else {
            let positions = Dictionary(zip(table.entries.map(\.key), 0...)) { first, _ in first }
            return options.filter { $0.modified || isListed($0.name) }.sorted {
                positions[$0.name, default: Int.max] < positions[$1.name, default: Int.max]
            }
        }
        let key: String
        do throws(OptionError) { key = try table.key(for: name) } catch {
            let found = options.filter { $0.name == name || $0.name.hasSuffix(".\(name)") }
            guard found.isEmpty else { return found }
            guard case .unknown(_, let similar) = error, !similar.isEmpty else {
                throw Refusal("Option with name: \(name) does not exist")
            }
            throw Refusal("Did you mean \(similar.joined(separator: " or "))?")
        }
        let found = options.filter { $0.name == key }
        guard found.isEmpty else { return found }
        throw Refusal("option \(key) does not exist")
    }

    /// A value in `volume get VOLUME`, where only an xlator's own default is marked (GlusterFS
    /// glusterd-utils.c, glusterd_get_default_val_for_volopt).
    static func value(_ option: VolumeOptionInfo, copies: Int) -> String {
        let text = shown(option.typedValue ?? option.value)
        if option.modified || opVersionKeys.contains(option.name) { return text }
        if option.name == "config.transport" { return "tcp" }
        if option.name == "cluster.quorum-type", copies > 1, !copies.isMultiple(of: 2) {
            return "auto"
        }
        return table.mapDefault(option.name) == nil ? "\(text) (DEFAULT)" : text
    }

    /// A value in `volume get all` (GlusterFS glusterd-op-sm.c, valid_all_vol_opts).
    static func clusterValue(_ option: VolumeOptionInfo) -> String {
        let text = shown(option.typedValue ?? option.value)
        if option.modified || opVersionKeys.contains(option.name) { return text }
        return (option.name == "cluster.localtime-logging" ? "disable" : text) + " (DEFAULT)"
    }

    private static func shown(_ value: String) -> String { value.isEmpty ? "(null)" : value }
}
