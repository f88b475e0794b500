import CLIClient
import FoundationEssentials
import GD2Error
import Glibc
import GlusterModel
import HelperProgram
import RESTAPI

/// Collects the files of a support bundle. Failures are recorded instead of thrown, because a
/// bundle is needed most when something is down.
struct BundleDirectory {
    let path: String
    private(set) var missing: [String] = []

    private static let reads = [
        API.getVersion().path, API.getCluster().path, API.getMembers().path,
        API.getClusterOptions().path, API.getPeers().path, API.networkList().path,
        API.volumeList().path, API.doctor().path, API.jobList().path, API.eventsList().path,
        API.auditList().path,
    ]
    /// The maximum number of volumes to query for brick status, and of files per directory.
    private static let itemsMax = 100
    /// How many bytes to keep from the end of each file.
    private static let fileBytes = 512 << 10

    mutating func addAnswers(_ client: APIClient) async {
        do { try await client.send(API.ping()) } catch {
            return missing.append("the API responses: \(error)")
        }
        let list = API.volumeList().query("limit", "\(Self.itemsMax)")
        let volumes = (try? await client.names(in: list)) ?? []
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.prettyPrinted, .sortedKeys, .withoutEscapingSlashes]
        for read in Self.reads + volumes.compactMap({ try? API.volumeBricksStatus($0).path }) {
            await add("api\(read).json") {
                Array(
                    try encoder.encode(
                        BundleFilter.json(await client.get(read, as: JSONValue.self))))
            }
        }
    }

    /// Adds this node's configuration and logs. Never reads `/var/lib/gd2`, which holds the keys.
    mutating func addNode() async {
        for (directory, ending) in [
            ("/etc/gd2", ".toml"), ("/var/log/glusterfs", ".log"),
            ("/var/log/glusterfs/bricks", ".log"),
        ] {
            for file in Self.newest(in: directory, ending) {
                await add(file) { BundleFilter.lines(try Self.tail(file)) }
            }
        }
        for (program, arguments) in [
            ("journalctl", ["--no-pager", "--utc", "-n", "10000", "-u", "gd2-*"]),
            ("systemctl", ["--no-pager", "--all", "list-units", "gd2-*", "gluster*"]),
            ("dpkg-query", ["-W", "gd2", "glusterfs*", "etcd*"]),
            ("df", ["-lhT", "-x", "fuse.glusterfs"]), ("uname", ["-a"]),
        ] {
            await add("\(program).txt") {
                BundleFilter.lines(try await Self.run(program, arguments).output)
            }
        }
    }

    mutating func pack(to file: String) async throws {
        await add("missing.txt") { [missing] in
            Array(Redaction.text(missing.joined(separator: "\n")).utf8)
        }
        let outcome = try await Self.run(
            "tar",
            ["--force-local", "-czf", file, "--transform=s,^[.],gd2-support,", "-C", path, "."])
        guard outcome.end == .status(0) else {
            throw GD2Error(
                .internal,
                "cannot write \(file): \(String(decoding: outcome.output, as: UTF8.self))")
        }
    }

    private mutating func add(_ name: String, _ content: () async throws -> [UInt8]) async {
        let file = path + "/" + name.split(separator: "/").joined(separator: "-")
        do { try await Data(content()).write(to: URL(filePath: file)) } catch {
            missing.append("\(name): \(error)")
        }
    }

    private static func run(_ program: String, _ arguments: [String]) async throws
        -> HelperProgram.Outcome
    {
        try await HelperProgram(
            path: "/usr/bin/env", environment: ["PATH": "/usr/bin:/bin"], time: .seconds(60),
            outputBytes: 32 << 20
        ).run([program] + arguments, errors: .combined)
    }

    private static func newest(in directory: String, _ ending: String) -> [String] {
        let names = (try? FileManager.default.contentsOfDirectory(atPath: directory)) ?? []
        let dated = names.filter { $0.hasSuffix(ending) }.map { name in
            var status = stat()
            stat("\(directory)/\(name)", &status)
            return (status.st_mtim.tv_sec, "\(directory)/\(name)")
        }
        return dated.sorted(by: >).prefix(itemsMax).map(\.1)
    }

    /// Returns the end of a file, starting at a line boundary. A partial line could hold a secret
    /// without the keyword that triggers redaction.
    private static func tail(_ file: String) throws -> [UInt8] {
        let whole = try Data(contentsOf: URL(filePath: file), options: .alwaysMapped)
        let end = Array(whole.suffix(fileBytes))
        return whole.count > fileBytes ? Array(end.drop { $0 != UInt8(ascii: "\n") }) : end
    }
}
