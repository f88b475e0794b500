public import Formats
import GlusterModel

extension GraphBuilder {
    /// The volfile of a daemon that serves several volumes: glusterd puts the graph of the last one
    /// first.
    public static func joined(_ graphs: [GraphBuilder], under top: Xlator) -> Volfile {
        Volfile(xlators: graphs.reversed().flatMap(\.xlators) + [top])
    }
}
