import FoundationEssentials
import HostSystem

extension MemberURLRepair {
    /// Repairs the log of a stopped etcd, and returns the URLs that were replaced.
    static func repair(dataDirectory: String) throws -> [String] {
        guard EtcdData.isThere(dataDirectory) else { return [] }
        let directory = dataDirectory + "/member/wal/"
        var urls: [String] = []
        for name in try FileManager.default.contentsOfDirectory(atPath: directory)
        where name.hasSuffix(".wal") {
            let data = try Data(contentsOf: URL(filePath: directory + name), options: .alwaysMapped)
            let patches = data.withUnsafeBytes { Self.patches(for: $0) }
            guard !patches.isEmpty else { continue }
            var bytes = [UInt8](data)
            for patch in patches.reversed() {
                bytes.replaceSubrange(patch.range, with: patch.frame)
            }
            try DurableFile.replace(directory + name, with: bytes)
            urls += patches.flatMap(\.urls)
        }
        return urls
    }
}
