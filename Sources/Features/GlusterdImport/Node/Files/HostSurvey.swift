import Feature
import FeatureModel
import Formats
import GD2Error
import Glibc
import HostSystem
import VolumeOptions

/// Searches this node for configuration and scripts that depend on glusterd. All methods block.
struct HostSurvey {
    /// The prefix of the system's paths, for tests.
    var root = ""
    /// glusterd's working directory.
    let directory: String
    /// GlusterFS's library directory, or nil if GlusterFS is not installed.
    let modules: String?
    var issues: [HostIssue] = []

    static let handler = NodeHandler(HostIssue.query) { _, _ throws(GD2Error) in
        try await GlusterdDirectory.reading { directory throws(GD2Error) in
            var survey = HostSurvey(
                directory: directory.path, modules: GlusterInstallation.find()?.modules)
            return survey.run()
        }
    }

    private static let issuesMax = 200
    /// extras/glusterd.vol.in, and the options in glusterd.c.
    private static let defaults = [
        "working-directory": "/var/lib/glusterd", "transport.socket.listen-port": "24007",
        "base-port": "49152", "max-port": "60999", "rpc-auth-allow-insecure": "on",
    ]
    /// Options that only tune glusterd itself, or whose work gd2 does without a setting.
    private static let harmless: Set<String> = [
        "transport-type", "transport.address-family", "transport.listen-backlog",
        "transport.socket.keepalive-time", "transport.socket.keepalive-interval",
        "transport.socket.read-fail-log", "transport.rdma.listen-port", "ping-timeout",
        "event-threads", "lock-timer", "mgmt-v3-lock-timeout", "mountbroker-root",
        "geo-replication-log-group",
    ]
    private static let hookOperations = [
        "create", "start", "stop", "set", "reset", "add-brick", "remove-brick", "delete",
    ]
    /// gd2 does the work of this script itself.
    private static let stockHook = "S56glusterd-geo-rep-create-post.sh"
    private static let monitoring = [
        "cron.d", "cron.hourly", "cron.daily", "monit.d", "monit/conf.d", "monit/conf-enabled",
        "nrpe.d", "nagios/nrpe.d", "rsyslog.d", "zabbix/zabbix_agentd.d",
        "zabbix/zabbix_agentd.conf.d", "zabbix/zabbix_agent2.d",
    ]
    /// The things that gd2 does not provide. A line refers to one if it contains all its fragments.
    private static let missing: [(name: String, fragments: [String])] = [
        ("glusterd's volfiles", ["vols/", ".vol"]),
        ("glusterd.log", ["glusterd.log"]),
        ("glustershd.log", ["glustershd.log"]),
        ("cmd_history.log", ["cmd_history.log"]),
    ]

    mutating func run() -> [HostIssue] {
        readSettings()
        readService()
        readHooks()
        readMonitoring()
        readExtensions()
        guard issues.count > Self.issuesMax else { return issues }
        let rest = "only the first \(Self.issuesMax) of \(issues.count) findings are shown"
        return Array(issues.prefix(Self.issuesMax)) + [HostIssue(.unreadable, directory, rest)]
    }

    private mutating func readSettings() {
        let path = root + "/etc/glusterfs/glusterd.vol"
        for line in lines(of: path) {
            let fields = line.split(whereSeparator: \.isWhitespace).map(String.init)
            guard fields.count > 2, fields[0] == "option" else { continue }
            let (key, value) = (fields[1], fields[2...].joined(separator: " "))
            if Self.harmless.contains(key) || Self.defaults[key] == value { continue }
            if let new = HostIssue.replacement(of: key), isSet(new.setting, in: new.program) {
                continue
            }
            let isUser = key.hasPrefix("mountbroker-geo-replication.")
            let shown = key.contains("password") ? "" : value
            issues.append(HostIssue(isUser ? .mountBroker : .setting, path, key, value: shown))
        }
        let secure = directory + "/secure-access"
        if FileStatus(secure) != nil, !isSet("require-encryption", in: "gd2-pmap") {
            issues.append(HostIssue(.encryption, secure))
        }
    }

    /// extras/systemd/glusterd.service.in
    private mutating func readService() {
        for path in [root + "/etc/default/glusterd", root + "/etc/sysconfig/glusterd"] {
            for line in lines(of: path) {
                let parts = line.filter { !$0.isWhitespace && !"\"'".contains($0) }
                    .split(separator: "=", maxSplits: 1).map(String.init)
                guard parts.count == 2, parts != ["LOG_LEVEL", "INFO"] else { continue }
                issues.append(HostIssue(.environment, path, parts[0]))
            }
        }
        let unit = root + "/etc/systemd/system/glusterd.service"
        let dropIns = names(in: unit + ".d").filter { $0.hasSuffix(".conf") && !$0.contains("gd2") }
        issues += dropIns.map { HostIssue(.unit, "\(unit).d/\($0)") }
        if FileStatus(unit, followsLinks: false)?.isLink == false {
            issues.append(HostIssue(.unit, unit))
        }
    }

    private mutating func readHooks() {
        let hooks = directory + "/hooks/1"
        for operation in names(in: hooks) {
            for place in ["\(hooks)/\(operation)/pre", "\(hooks)/\(operation)/post"] {
                for name in names(in: place) where name.hasPrefix("S") && name != Self.stockHook {
                    if name.hasSuffix(".rpmsave") || name.hasSuffix(".rpmnew") { continue }
                    if Self.hookOperations.contains(operation) {
                        findReferences(in: "\(place)/\(name)")
                    } else {
                        issues.append(HostIssue(.hook, "\(place)/\(name)", operation))
                    }
                }
            }
        }
    }

    private mutating func readMonitoring() {
        for place in Self.monitoring.map({ "\(root)/etc/\($0)" }) {
            for name in names(in: place) where !name.hasSuffix(".example") {
                findReferences(in: "\(place)/\(name)")
            }
        }
        for place in ["lib", "lib64"].map({ "\(root)/usr/\($0)/nagios/plugins" }) {
            for name in names(in: place) where name.contains("gluster") {
                findReferences(in: "\(place)/\(name)")
            }
        }
    }

    private mutating func readExtensions() {
        for name in names(in: directory + "/groups") {
            let path = "\(directory)/groups/\(name)"
            if let builtIn = OptionGroup.builtIn(named: name) {
                let text = lines(of: path).joined(separator: "\n")
                let options = GlusterdRecord(parsing: Array(text.utf8)).values
                if options.isEmpty || options == builtIn.options { continue }
            }
            issues.append(HostIssue(.group, path, name))
        }
        guard let modules else { return }
        // glusterd-volgen.c, `volgen_apply_filters`.
        for name in names(in: modules + "/filter") {
            issues.append(HostIssue(.filter, "\(modules)/filter/\(name)"))
        }
        let server = modules + "/xlator/nfs/server.so"
        if FileStatus(server) != nil { issues.append(HostIssue(.nfsServer, server)) }
    }

    private mutating func findReferences(in path: String) {
        guard FileStatus(path)?.isDirectory != true else { return }
        let code = lines(of: path).filter { $0.contains("gluster") || $0.contains("vols/") }
        let found = Self.missing.filter { entry in
            code.contains { line in entry.fragments.allSatisfy { line.contains($0) } }
        }
        guard !found.isEmpty else { return }
        let list = Set(found.map(\.name)).sorted().joined(separator: ", ")
        issues.append(HostIssue(.reference, path, list))
    }

    private mutating func isSet(_ setting: String, in program: String) -> Bool {
        lines(of: "\(root)/etc/gd2/\(program).toml").contains { line in
            let text = line.filter { !$0.isWhitespace }
            return text.hasPrefix(setting + "=") && !text.hasPrefix(setting + "=false")
        }
    }

    /// Returns a file's lines without comments, and records an issue if it cannot be read.
    private mutating func lines(of path: String) -> [String] {
        do throws(FileError) {
            let bytes = try DurableFile.read(path, atMost: GlusterdDirectory.recordBytesMax)
            return String(decoding: bytes ?? [], as: UTF8.self).nonEmptyLines.map(String.init)
                .filter { line in line.first(where: { !$0.isWhitespace }) != "#" }
        } catch {
            issues.append(HostIssue(.unreadable, path, String(cString: strerror(error.code))))
            return []
        }
    }

    private mutating func names(in path: String) -> [String] {
        do throws(GD2Error) { return try GlusterdDirectory(path: path).names(in: ".") } catch {
            issues.append(HostIssue(.unreadable, path, error.message))
            return []
        }
    }
}
