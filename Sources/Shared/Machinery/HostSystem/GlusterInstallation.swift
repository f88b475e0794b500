import FoundationEssentials
import Glibc

/// The location of the installed GlusterFS files.
public struct GlusterInstallation: Hashable, Sendable {
    /// For example, `10.3`.
    public let version: String
    /// The directory that contains `xlator` and `rpc-transport`.
    public let modules: String
    /// The directory that contains `glfsheal` and `gsyncd`.
    public let helpers: String

    /// Returns the newest installation under the prefixes, or nil if there is none.
    public static func find(below prefixes: [String] = ["/usr/local", "/usr"]) -> Self? {
        prefixes.flatMap(all).max { $0.numbers.lexicographicallyPrecedes($1.numbers) }
    }

    /// By default, GlusterFS is built to read its certificates here (configure.ac,
    /// `SSL_CERT_PATH`).
    public static var openSSLDirectory: String {
        ["/usr/lib/ssl", "/etc/pki/tls"].first(where: exists) ?? "/etc/ssl"
    }

    /// The directory that this build reads its certificates from, or nil if that is unknown. Debian
    /// changed it to /etc/ssl in 11.1-2. Only the transport's binary records it (socket.c,
    /// `DEFAULT_CERT_PATH`).
    public var certificateDirectory: String? {
        let suffix = Array("/glusterfs.pem".utf8)
        let binary = FileManager.default.contents(atPath: modules + "/rpc-transport/socket.so")
        return [UInt8](binary ?? Data()).split(separator: 0)
            .first { $0.first == suffix.first && $0.suffix(suffix.count).elementsEqual(suffix) }
            .map { String(decoding: $0.dropLast(suffix.count), as: UTF8.self) }
    }

    /// Whether the library of an xlator type, such as `user/audit`, is installed.
    public func hasXlator(_ type: String) -> Bool {
        !type.contains(".") && Self.exists("\(modules)/xlator/\(type).so")
    }

    private var numbers: [Int] { version.split { !$0.isNumber }.map { Int($0) ?? 0 } }

    private static func all(below prefix: String) -> [Self] {
        let triplets = entries(of: prefix + "/lib").filter { $0.contains("-linux-") }
        return (["lib", "lib64"] + triplets.map { "lib/" + $0 }).flatMap { libraries in
            let base = "\(prefix)/\(libraries)/glusterfs"
            // Debian keeps the helpers with the libraries, and RPM packages keep them in libexec.
            let helpers = [base, prefix + "/libexec/glusterfs"].first { exists($0 + "/glfsheal") }
            return entries(of: base).filter { exists("\(base)/\($0)/xlator") }.map {
                Self(version: $0, modules: "\(base)/\($0)", helpers: helpers ?? base)
            }
        }
    }

    private static func exists(_ path: String) -> Bool { access(path, F_OK) == 0 }

    private static func entries(of directory: String) -> [String] {
        ((try? FileManager.default.contentsOfDirectory(atPath: directory)) ?? []).sorted()
    }
}
