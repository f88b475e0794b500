import Networks
import Volgen

enum Ports {
    static let pmap: UInt16 = 24_007
    static let store: UInt16 = 24_008
    static let firstBrick: UInt16 = 49_152
}

/// A connection between a client and a brick, as one of its ends sees it.
struct Link: Hashable, Sendable {
    var inode: UInt32
    var descriptor: Int32
    var host: IPAddress
    var port: UInt16
}

struct GlusterProcess: Sendable {
    enum Role: Sendable {
        case client, brick
        /// The self-heal daemon. It retries what fails, but blocks clients while it holds locks.
        case healer
    }

    var pid: Int32
    var role: Role
    var volumes: [String]
    var links: [Link] = []
    /// Nil while the layout of one of the volumes is unknown.
    var layout: BrickSets?
}

extension GlusterProcess {
    /// Returns nil unless the command line of glusterfs or glusterfsd names a volfile.
    init?(pid: Int32, arguments: [String]) {
        let fields = arguments.flatMap { $0.split(separator: "=", maxSplits: 1) }
        guard let id = fields.drop(while: { $0 != "--volfile-id" }).dropFirst().first else {
            return nil
        }
        switch VolfileID(String(id)) {
        case .daemon("shd", let volume): self.init(pid: pid, role: .healer, volumes: [volume])
        // Writes below a quota limit wait for quotad, whose volfile has all of its volumes.
        case .daemon("quotad", _): self.init(pid: pid, role: .client, volumes: [String(id)])
        case .brick(let volume, _, _): self.init(pid: pid, role: .brick, volumes: [volume])
        case .client(let volume), .daemon(_, let volume):
            guard !volume.isEmpty else { return nil }
            self.init(pid: pid, role: .client, volumes: [volume])
        case .brickClient, .unknown: return nil
        }
    }
}
