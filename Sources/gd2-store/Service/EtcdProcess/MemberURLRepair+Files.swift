import FoundationEssentials
import HostSystem

extension MemberURLRepair {
    /// Repairs the log of a stopped etcd, and returns the URLs that were replaced.
    static func repair(dataFolder: String) throws -> [String] {
        guard EtcdData.isThere(dataFolder) else { return [] }
        let folder = dataFolder + "/member/wal/"
        var urls: [String] = []
        for name in try FileManager.default.contentsOfDirectory(atPath: folder)
        where name.hasSuffix(".wal") {
            let data = try Data(contentsOf: URL(filePath: folder + name), options: .alwaysMapped)
            let patches = data.withUnsafeBytes { Self.patches(for: $0) }
            guard !patches.isEmpty else { continue }
            var bytes = [UInt8](data)
            for patch in patches.reversed() {
                bytes.replaceSubrange(patch.range, with: patch.frame)
            }
            try DurableFile.replace(folder + name, with: bytes)
            urls += patches.flatMap(\.urls)
        }
        return urls
    }
}
