import Glibc
import HostSystem

/// Inspects etcd's data directory.
public enum EtcdData {
    /// Whether a write-ahead log exists. Without one, etcd starts as a new member: a single member
    /// has an empty store, and one of several has lost its votes.
    static func hasLog(_ directory: String) throws(FileError) -> Bool {
        do {
            return try DurableFile.names(in: directory + "/member/wal").contains {
                $0.hasSuffix(".wal")
            }
        } catch {
            guard error.code == ENOTDIR else { throw error }
            return false
        }
    }

    /// Whether etcd can start from this data. An unreadable log is logged and yields false.
    public static func isThere(_ directory: String) -> Bool { (try? hasLog(directory)) == true }

    /// The log message that explains why etcd is not started, and how to recover.
    public static func loss(of directory: String) -> String {
        "cannot start etcd: its data is missing from \(directory), so the store would be empty. "
            + "If the other nodes still have quorum, they will re-add this node automatically. "
            + "If quorum is lost but another node has the data, "
            + "run glustercli cluster recover on that node. "
            + "If no node has the data, restore the directory (check that its disk is mounted), "
            + "or restore a store snapshot "
            + "(glustercli cluster snapshot list, glustercli cluster snapshot restore NAME)"
    }
}
