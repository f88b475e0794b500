import Glibc
import GlusterModel
import SelfHealAPI
import SystemCalls

/// Files and directories that other bricks of a set lack changes of, as the brick notes them: each
/// has a link named by its id in `.glusterfs/indices/xattrop` (GlusterFS
/// xlators/features/index/src/index.c).
struct HealIndex {
    private let root: String

    /// The length of an id as text; the file that the links lead to has a longer name.
    private static let idLength = 36

    init(_ brick: BrickPath) { root = "\(brick)/.glusterfs" }

    /// A dispersed file is noted while it is written, too. `settledBefore` leaves out what was
    /// written since then.
    func count(settledBefore latest: Int? = nil) -> Int {
        var count = 0
        // A brick may have millions.
        forEach(settledBefore: latest) { _ in
            count += 1
            return count < BrickHealInfo.countedMax
        }
        return count
    }

    /// The lowest ids above `after`, in order, at most `limit`: so the bricks of a set name the
    /// same files, however many they have.
    func ids(
        after: String, atMost limit: Int, settledBefore latest: Int? = nil
    ) -> [String] {
        var ids: [String] = []
        forEach(settledBefore: latest) { id in
            guard id > after else { return true }
            ids.append(id)
            if ids.count >= 2 * limit { ids = Array(ids.sorted().prefix(limit)) }
            return true
        }
        return Array(ids.sorted().prefix(limit))
    }

    /// Until `body` returns false.
    private func forEach(settledBefore latest: Int?, _ body: (String) -> Bool) {
        let index = "\(root)/indices/xattrop"
        guard let folder = logged("opendir", index, opendir(index)) else { return }
        defer { closedir(folder) }
        while let entry = readdir(folder) {
            let name = withUnsafeBytes(of: &entry.pointee.d_name) { bytes in
                String(decoding: bytes.prefix { $0 != 0 }, as: UTF8.self)
            }
            guard name.utf8.count == Self.idLength else { continue }
            if let latest, !isSettled(name, before: latest) { continue }
            guard body(name) else { return }
        }
    }

    /// A directory is a symbolic link there, which is followed.
    private func isSettled(_ id: String, before latest: Int) -> Bool {
        var status = stat()
        let path = "\(root)/\(id.prefix(2))/\(id.dropFirst(2).prefix(2))/\(id)"
        return logged("stat", path, stat(path, &status), expecting: [ELOOP]) == 0
            && status.st_mtim.tv_sec < latest
    }
}
