import Formats
package import GlusterModel

/// What the other site says of its volume.
package struct RemoteVolume: Hashable, Sendable, Codable {
    package var id: String
    package var isStarted: Bool
    /// Of its bricks, each once.
    package var hosts: [String]
    /// Whether it has `geo-replication.indexing`, as every first site does. Nil if unknown.
    package var isIndexed: Bool?

    /// As a client describes it.
    package init(id: VolumeID, hosts: [String]) {
        (self.id, isStarted, self.hosts) = ("\(id)", true, Set(hosts).sorted())
    }

    /// From the answer to `gluster volume info NAME`: it is the only one that gsyncd lets a key ask
    /// for (GlusterFS geo-replication/src/gsyncd.c, invoke_gluster). Nil: it is something else.
    package init?(_ text: String) {
        (id, isStarted, hosts, isIndexed) = ("", false, [], false)
        for line in text.nonEmptyLines {
            guard let colon = line.firstIndex(of: ":") else { continue }
            let value = line[line.index(after: colon)...].trimmingPrefix(while: \.isWhitespace)
            switch line[..<colon] {
            case "Volume ID": id = value.lowercased()
            case "Status": isStarted = value == "Started"
            case "geo-replication.indexing": isIndexed = true
            case let name where name.hasPrefix("Brick") && Int(name.dropFirst(5)) != nil:
                guard let end = value.firstRange(of: ":/") else { continue }
                let host = String(value[..<end.lowerBound])
                if !hosts.contains(host) { hosts.append(host) }
            default: continue
            }
        }
        guard VolumeID(id) != nil, !hosts.isEmpty else { return nil }
    }
}
