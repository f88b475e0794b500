import Formats
package import GlusterModel

/// A volume as reported by the remote site.
package struct RemoteVolume: Hashable, Sendable, Codable {
    package var id: String
    package var isStarted: Bool
    /// The hosts of its bricks, without duplicates.
    package var hosts: [String]
    /// Whether `geo-replication.indexing` is set, as it is on every primary. Nil if unknown.
    package var isIndexed: Bool?

    /// Creates a value from the details that a client supplied.
    package init(id: VolumeID, hosts: [String]) {
        (self.id, isStarted, self.hosts) = ("\(id)", true, Set(hosts).sorted())
    }

    /// Parses the output of `gluster volume info NAME`, the only query that gsyncd allows a key to
    /// run (GlusterFS geo-replication/src/gsyncd.c, invoke_gluster). Returns nil for any other
    /// text.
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
