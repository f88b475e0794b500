import Feature
import GD2Error
import GlusterModel
import RESTAPI
import VolumeData

/// The crawl statistics of the self-heal daemons (GlusterFS afr-self-heald.c,
/// `afr_shd_dict_add_crawl_event`). The daemons keep none for dispersed volumes.
enum HealStatistics {
    static let route = API.healStatistics.read { call, core in
        let volume = try await HealRoutes.healed(call, core)
        guard case .replicate = volume.topology.layout else {
            throw GD2Error(
                .invalid,
                "GlusterFS does not keep crawl statistics for dispersed volumes; use glustercli "
                    + "volume heal \(volume.name) statistics heal-count"
            )
        }
        let size = volume.topology.layout.bricksCount
        let answers = await core.query(
            HealCalls.statistics, volume.id, on: Set(volume.topology.bricks.map(\.peer)))
        return volume.topology.bricks.enumerated().map { place, brick in
            var found = BrickCrawls(name: core.place(of: brick))
            do throws(GD2Error) {
                found.crawls = crawls(
                    of: "\(place / size)-\(place % size)", in: try answers[brick.peer]?.get() ?? [:]
                )
            } catch { found.message = error.message }
            return found
        }
    }

    /// `brick` has the form `SET-CHILD`.
    static func crawls(of brick: String, in values: [String: String]) -> [HealCrawl] {
        let count = values["statistics-\(brick)-count"].flatMap { UInt16($0) } ?? 0
        return (0..<count).map { number in
            let text = { (key: String) in
                values["statistics_\(key)-\(brick)-\(number)", default: ""].filter { !$0.isNewline }
            }
            var crawl = HealCrawl(kind: text("crawl_type"), started: text("strt_time"))
            if text("inprogress") == "0" { crawl.ended = text("end_time") }
            crawl.healed = Int(text("healed_cnt")) ?? 0
            crawl.splitBrain = Int(text("sb_cnt")) ?? 0
            crawl.failed = Int(text("heal_failed_cnt")) ?? 0
            return crawl
        }
    }
}
