import FoundationEssentials
import TemporaryFolder
import Testing

@testable import Daemon

/// Settings as people type them, and input that only looks like a setting.
@Suite struct TypedConfigurationTests {
    struct Settings: DaemonConfiguration, Equatable {
        var address = ""
        var name = ""
        var port = 1
        var clientPort = 2
        var quotaBytes = 0
        var hosts: [String] = []

        static let meanings = ["name": "", "port": "", "client-port": ""]
        func problems() -> [String] { [] }
    }

    private func read(
        _ file: String = "", environment: [String: String] = [:], set: [String] = []
    ) throws -> (Settings, CommonSettings) {
        try TemporaryFolder.with { directory in
            try Data(file.utf8).write(to: URL(filePath: directory + "/f"))
            return try ConfigurationReader(
                file: directory + "/f", fileIsRequired: true, environment: environment,
                assignments: set
            ).read(Settings.self)
        }
    }

    @Test(arguments: [("DEBUG", "debug"), ("warn", "warning"), ("Err", "error")])
    func logLevelsHaveAliases(typed: String, level: String) throws {
        #expect(try read("log-level = \"\(typed)\"").1.logLevel == level)
    }

    @Test func sizesAreReadFromEverySource() throws {
        #expect(try read("quota-bytes = \"3GiB\"").0.quotaBytes == 3_221_225_472)
        #expect(try read(environment: ["GD2_QUOTA_BYTES": "1.5k"]).0.quotaBytes == 1_536)
        #expect(try read(set: ["quota-bytes=2 MB"]).0.quotaBytes == 2_097_152)
    }

    @Test func oneStringIsAList() throws {
        #expect(try read("hosts = \"a\"").0.hosts == ["a"])
        #expect(try read("hosts = \"a, b\"").0.hosts == ["a", "b"])
    }

    @Test(arguments: [
        ("address = 10.0.1.5 # h1", #"needs quotes: write address = "10.0.1.5""#),
        ("address = [::]:24008", #"write address = "[::]:24008""#),
        ("address = 10.0", "must be a string in quotes"),
        ("hosts = [10.0.0.0/8, b]", #"write hosts = ["10.0.0.0/8", "b"]"#),
        ("quota-bytes = 3GiB", #"write quota-bytes = "3GiB""#),
        ("quota-bytes = \"99999999PiB\"", "a size such as"),
        ("port = \"1k\"", "must be a whole number"),
    ])
    func errorsNameTheCause(file: String, cause: String) {
        let error = #expect(throws: ConfigurationError.self) { try read(file) }
        #expect(error?.description.contains(cause) == true, "\(error?.description ?? "")")
    }

    @Test func serviceLinksAreIgnoredButTyposAreNot() throws {
        let links = [
            "GD2_PORT": "tcp://10.96.0.221:24007", "GD2_CLIENT_PORT": "udp://[fd00::1]:53",
            "GD2_NAME": "/web/gd2", "GD2_SERVICE_HOST": "10.96.0.221",
        ]
        #expect(try read("port = 7", environment: links).0 == Settings(port: 7))
        let reader = ConfigurationReader(
            file: "", fileIsRequired: false, environment: links, assignments: [])
        let ignored = reader.ignoredVariables(for: Settings())
        #expect(ignored == ["GD2_CLIENT_PORT", "GD2_NAME", "GD2_PORT"])
        #expect(try read(environment: ["GD2_NAME": "h1"]).0.name == "h1")
        #expect(throws: ConfigurationError.self) { try read(environment: ["GD2_PORT": "24oo7"]) }
    }

    @Test func misspelledVariablesAreFound() {
        let environment = [
            "GD2_LOGLEVEL": "debug", "gd2_name": "h1", "GD2_LOG_LEVEL": "debug", "GD2_NAME": "h1",
            "GD2_SERVICE_HOST": "10.96.0.221", "GD2_PORT_24007_TCP_ADDR": "10.96.0.221",
            "GD2_REST_PORT": "tcp://10.96.0.222:80", "HOME": "/root",
        ]
        let reader = ConfigurationReader(
            file: "", fileIsRequired: false, environment: environment, assignments: [])
        #expect(reader.unknownVariables(for: Settings()) == ["GD2_LOGLEVEL", "gd2_name"])
    }

    @Test func misnamedFilesAreFound() throws {
        let wrong = [
            "GD2-REST.TOML", "gd2-etcd.toml", "gd2-pmap", "gd2-rest.toml.txt", "gd2-store.conf",
            "gd2.toml", "gd2_store.toml", "store.toml",
        ]
        let fine = [
            "gd2-store.toml", "gd2-store.toml.bak", "gd2-rest.toml~", ".gd2.toml", "gd2-ca.pem",
            "upgrade-glusterfs",
        ]
        try TemporaryFolder.with { directory in
            for name in wrong + fine { try Data().write(to: URL(filePath: "\(directory)/\(name)")) }
            let expected = wrong.map { "\(directory)/\($0)" }
            #expect(ConfigurationDirectory(path: directory).unreadFiles() == expected)
        }
    }
}
