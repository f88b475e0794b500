import FoundationEssentials
import Glibc
import HostSystem

/// gd2-store's configuration for this node's etcd. The runner waits for this file and then execs
/// etcd with these arguments.
public struct RoleFile: Hashable, Sendable, Codable {
    public var schema = 1
    /// Path of etcd's binary.
    public var binary: String
    public var arguments: [String]
    /// Why this node runs no etcd. If set, `binary` is empty.
    public var absence: String?
    /// Whether this member has run before. If so, it starts only if its data exists.
    public var hasRun: Bool?
    /// The fingerprint of the CA that issued gd2-store's certificate. etcd reads its trusted CAs
    /// only at startup. Nil if an older version wrote the file.
    public var clientAuthority: String?

    public init(
        binary: String, arguments: [String], hasRun: Bool = false, clientAuthority: String? = nil
    ) {
        self.binary = binary
        self.arguments = arguments
        self.hasRun = hasRun ? true : nil
        self.clientAuthority = clientAuthority
    }

    /// Creates the role of a node that runs no etcd. `absence` is the message to log.
    public init(absence: String) {
        binary = ""
        arguments = []
        self.absence = absence
    }

    var dataDirectory: String? {
        let flag = EtcdArguments.dataFlag
        return arguments.first { $0.hasPrefix(flag) }.map { String($0.dropFirst(flag.count)) }
    }

    /// The error message if this member has run before but its data is missing.
    public var loss: String? {
        guard hasRun == true, let directory = dataDirectory, !EtcdData.isThere(directory) else {
            return nil
        }
        return EtcdData.loss(of: String(directory))
    }

    /// Where gd2-store writes it and ``EtcdRunner`` reads it.
    public static func path(stateDirectory: String) -> String { stateDirectory + "/role.json" }

    public static func load(from path: String) throws -> RoleFile? {
        guard let data = FileManager.default.contents(atPath: path) else { return nil }
        return try JSONDecoder().decode(RoleFile.self, from: data)
    }

    /// Replaces the file atomically, unless its content is unchanged.
    public func save(to path: String) throws {
        let data = try bytes
        if FileManager.default.contents(atPath: path).map(Array.init) == data { return }
        try DurableFile.replace(path, with: data)
    }

    var bytes: [UInt8] {
        get throws {
            let encoder = JSONEncoder()
            encoder.outputFormatting = [.prettyPrinted, .sortedKeys, .withoutEscapingSlashes]
            return Array(try encoder.encode(self))
        }
    }
}

public enum EtcdProcessError: Error, Equatable, CustomStringConvertible {
    case exec(String, errno: Int32)

    public var description: String {
        switch self {
        case .exec(let path, let code):
            "cannot run \(path): \(String(cString: strerror(code))); "
                + "check that the etcd-server package is installed"
        }
    }
}
