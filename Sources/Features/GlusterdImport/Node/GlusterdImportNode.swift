import Disks
import Feature
import FeatureModel
import Formats
import GD2Error
import GlusterModel

extension NodePart {
    static let glusterdImport = NodePart(steps: [AdoptBricks()], handlers: GlusterdHandlers.all)
}

private enum GlusterdHandlers {
    static let all = [
        node, volume, order, connected, QuotaFile.handler, legacy, groups, HostSurvey.handler,
    ]

    private static let node = NodeHandler(GlusterdCalls.node) { _, _ throws(GD2Error) in
        try await GlusterdDirectory.reading { directory throws(GD2Error) in
            var records = try LegacyNode(in: directory)
            records.runningBricks = LocalGlusterd().bricks().map(\.path)
            return records
        }
    }

    private static let volume = NodeHandler(GlusterdCalls.volume) { name, _ throws(GD2Error) in
        try await GlusterdDirectory.reading { directory throws(GD2Error) in
            try LegacyVolume(name, in: directory)
        }
    }

    private static let legacy = NodeHandler(GlusterdCalls.legacy) { name, _ throws(GD2Error) in
        try await GlusterdDirectory.reading { directory throws(GD2Error) in
            try LegacyRecords(name, in: directory)
        }
    }

    private static let groups = NodeHandler(GlusterdCalls.volumeGroups) {
        paths, _ throws(GD2Error) in
        try await GlusterdDirectory.reading { _ throws(GD2Error) in
            paths.reduce(into: [String: String]()) { $0[$1] = DeviceNumber(of: $1)?.volumeGroup }
        }
    }

    private static let order = NodeHandler(GlusterdCalls.order) { order, node throws(GD2Error) in
        try await LocalGlusterd().follow(order, on: node)
    }

    private static let connected = NodeHandler(GlusterdCalls.connected) {
        _, node throws(GD2Error) in
        guard LocalGlusterd().state == .running else { return [] }
        let list = try await node.runOutside(
            "/usr/sbin/gluster", ["--mode=script", "--timeout=5", "pool", "list"])
        let rows = list.output.nonEmptyLines.map {
            $0.split(whereSeparator: \.isWhitespace)
        }
        return Set(rows.filter { $0.last == "Connected" }.compactMap { PeerID(String($0[0])) })
    }
}
