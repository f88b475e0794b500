import Feature
import GD2Error
import GlusterModel
import RESTAPI
import VolumeData

extension Outage {
    init(of volume: Volume, _ core: any VolumeCore) async {
        let down = zip(volume.topology.bricks, await HealRoutes.info(of: volume, core))
            .filter { !$1.isConnected }.map(\.0.index)
        self.init(volume: volume.id, bricks: down)
    }

    /// A migration skips a set that is down, and still reports that it has completed.
    func requireAllSets(of volume: Volume, _ core: any VolumeCore) async throws(GD2Error) {
        guard let down = await unavailableSet(of: volume, core) else { return }
        throw GD2Error(
            .conflict,
            "cannot migrate files of volume \(volume.name): part of the volume is unavailable; "
                + "bring \(down.map(core.name(of:)).joined(separator: ", ")) back online first")
    }

    /// Returns the offline bricks of the first unavailable set, or nil if all sets are available.
    func unavailableSet(of volume: Volume, _ core: any VolumeCore) async -> [Brick]? {
        for set in volume.topology.subvolumes {
            let down = set.filter { bricks.contains($0.index) }
            let needed = volume.raisedQuorum(of: set) ?? WriteQuorum(of: volume)?.bricks ?? 1
            if set.count - down.count >= needed {
                if down.isEmpty { continue }
                if await Self.isReadable(Array(set), of: volume, core) { continue }
            }
            return Array(down)
        }
        return nil
    }

    /// A dispersed set can come online with too few healed bricks. If DHT then cannot update the
    /// root directory's layout, it resets the directory's mode to 000 (see ``RootLayout``).
    private static func isReadable(_ set: [Brick], of volume: Volume, _ core: any VolumeCore) async
        -> Bool
    {
        guard case .disperse = volume.topology.layout else { return true }
        var survey = CopySurvey(of: [set], in: volume)
        await survey.run(core) { $0.copies(of: set).verdict(without: []) == .safe }
        return survey.copies(of: set).verdict(without: []) == .safe
    }
}
