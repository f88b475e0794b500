import Feature
import FeatureModel
import GD2Error
import Glibc
import GlusterModel
import HostSystem

/// A walk over the files of one brick. After quota is enabled, each file needs one lookup so that
/// GlusterFS counts it. After quota is disabled, the walk removes the quota xattrs.
struct Crawl: Hashable, Sendable, Codable {
    var brick: BrickPath
    /// ``Volume/quotaVersion``
    var version: Int
    var isRemoval: Bool

    init(brick: BrickPath, version: Int, isRemoval: Bool) {
        self.brick = brick
        self.version = version
        self.isRemoval = isRemoval
    }

    /// Creates the crawl that the brick currently needs.
    init(of brick: Brick, in volume: Volume) {
        self.init(
            brick: brick.path, version: volume.quotaVersion, isRemoval: !QuotaOption.isOn(volume))
    }

    /// Returns false if another process is already crawling the brick.
    static let query = MountCall<Crawl, Bool>("quota.crawl")

    static let work = MountedWork(query) { crawl, directory throws(GD2Error) in
        guard let file = CrawlFile(locking: crawl.brick) else { return false }
        try crawl.run(in: directory, file, isCounted: crawl.waitUntilCounted)
        return true
    }

    /// `directory` is a mount of only this brick. `isCounted` is called with a file's path.
    func run(in directory: String, _ file: CrawlFile, isCounted: ([UInt8]) -> Bool = { _ in true })
        throws(GD2Error)
    {
        let known = file.progress
        if known?.isDone(self) == true { return }
        var progress = CrawlProgress(crawl: self, startedAt: CrawlProgress.now)
        do throws(GD2Error) {
            // Remove the xattrs of an earlier quota version, which would otherwise stay forever.
            if !isRemoval, let known, known.crawl.version < version, !known.isRemoved {
                progress.crawl = Crawl(brick: brick, version: known.crawl.version, isRemoval: true)
                try FileWalk(directory: directory, removes: true).run {
                    file.write(counting: $0, &progress)
                }
                progress.crawl = self
            }
            let samples = try FileWalk(directory: directory, removes: isRemoval).run {
                file.write(counting: $0, &progress)
            }
            // A brick counts nothing until it has loaded the volfile with quota on, and a crawl
            // can start before that. It also counts in the background, and drops that work if it is
            // killed, so the crawl is done only when the last file has been counted.
            if !isRemoval, !samples.allSatisfy(isCounted) {
                throw GD2Error(
                    .unavailable,
                    "quota has not counted all files on the brick yet; the scan will be retried")
            }
        } catch {
            progress.message = error.message
            file.write(progress)
            throw error
        }
        progress.endedAt = CrawlProgress.now
        file.write(progress)
    }

    /// After a lookup, the brick adds `trusted.glusterfs.quota.PARENT.contri.VERSION` to the file
    /// in the background (GlusterFS xlators/features/marker/src/marker-quota.c, `mq_xattr_state`).
    private func waitUntilCounted(_ file: [UInt8]) -> Bool {
        let xattrs = Xattrs(bytes: Array("\(brick)".utf8) + file, followsLinks: false)
        let suffix = version == 0 ? ".contri" : ".contri.\(version)"
        for _ in 0..<Self.countedPolls {
            // A file that was removed or renamed proves nothing, and must not cause endless crawls.
            guard let found = xattrs.names() else { return errno == ENOENT }
            if found.contains(where: { $0.hasSuffix(suffix) }) { return true }
            usleep(Self.countedPollUs)
        }
        return false
    }

    private static let countedPolls = 100
    private static let countedPollUs: UInt32 = 100_000
}

struct CrawlProgress: Hashable, Sendable, Codable {
    var crawl: Crawl
    var startedAt: Int
    var files = 0
    /// Zero until the crawl has finished.
    var endedAt = 0
    /// Why it stopped.
    var message: String?

    init(crawl: Crawl, startedAt: Int) {
        self.crawl = crawl
        self.startedAt = startedAt
    }

    static var now: Int { time(nil) }

    func isDone(_ wanted: Crawl) -> Bool { endedAt > 0 && crawl == wanted }

    /// Whether all quota xattrs have been removed.
    var isRemoved: Bool { crawl.isRemoval && endedAt > 0 }
}
