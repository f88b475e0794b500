import BrickFormat
import EventLoops
import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel
import Volgen

/// Starts the crawls of this node's bricks and reports their progress.
enum CrawlHandlers {
    static let all = [
        NodeHandler(CrawlCalls.start) { id, node throws(GD2Error) in
            guard let volume = await node.volume(id) else { return false }
            for brick in await unfinished(volume, node) { try await begin(brick, volume, node) }
            return true
        },
        NodeHandler(CrawlCalls.progress) { id, node throws(GD2Error) in
            let volume = try await node.knownVolume(id)
            var crawls: [Int: BrickCrawl] = [:]
            for brick in volume.bricks(of: node.peer) {
                crawls[brick.index] = await crawl(of: brick, in: volume)
            }
            return crawls
        },
    ]

    private static func crawl(of brick: Brick, in volume: Volume) async -> BrickCrawl {
        let known = await blocking(within: LimitHandlers.diskWait) {
            CrawlFile.state(of: brick.path)
        }
        let path = "\(brick.path)"
        guard let known else {
            return BrickCrawl(brick: path, state: .unknown, message: "the disk is not responding")
        }
        let isDone = isDone(brick, volume, known.progress)
        guard let progress = known.progress else {
            return BrickCrawl(
                brick: path, state: isDone ? .done : known.isRunning ? .running : .waiting)
        }
        let isPresent = isDone || known.isRunning
        let end = progress.endedAt > 0 ? progress.endedAt : CrawlProgress.now
        return BrickCrawl(
            brick: path, state: isDone ? .done : known.isRunning ? .running : .waiting,
            files: isPresent ? progress.files : 0,
            seconds: isPresent ? max(0, end - progress.startedAt) : 0,
            message: isPresent ? nil : progress.message)
    }

    /// Returns this node's online bricks that need a crawl and have none running.
    static func unfinished(_ volume: Volume, _ node: any NodeTools) async -> [Brick] {
        let online = await node.onlineBricks(of: volume)
        let bricks = volume.bricks(of: node.peer).filter { online.contains($0.index) }
        return await blocking(within: LimitHandlers.diskWait) {
            bricks.filter { brick in
                let known = CrawlFile.state(of: brick.path)
                return !known.isRunning && !isDone(brick, volume, known.progress)
            }
        } ?? []
    }

    /// If `progress` is nil, gd2 has never crawled the brick, but glusterd may have.
    static func isDone(_ brick: Brick, _ volume: Volume, _ progress: CrawlProgress?) -> Bool {
        let crawl = Crawl(of: brick, in: volume)
        if let progress { return progress.isDone(crawl) }
        guard let task = volume.head.tasks?[QuotaLimits.feature] else { return true }
        let isCounted = task.command == QuotaLimits.isCounted && brick.index < task.indexEnd
        return isCounted != crawl.isRemoval
    }

    static func begin(
        _ brick: Brick, _ volume: Volume, _ node: any NodeTools
    ) async throws(GD2Error) {
        let crawl = Crawl(of: brick, in: volume)
        // glusterd-quota.c, _glusterd_quota_initiate_fs_crawl.
        let mount = ClientMount(
            volfileID: VolfileID.clientOnly(of: brick, in: volume), clientPID: -100,
            logName: "quota-crawl-\(volume.name)",
            options: ["--use-readdirp=\(crawl.isRemoval ? "no" : "yes")"])
        try await node.start(Crawl.query, crawl, on: mount)
    }
}
