import Disks
import FeatureModel

extension BlockImage.Format {
    /// Recognizes a file system by the magic number of its superblock (Linux
    /// fs/xfs/libxfs/xfs_format.h, `XFS_SB_MAGIC`; fs/ext4/ext4.h, `s_magic`).
    init(startingWith bytes: [UInt8]) {
        if bytes.starts(with: "XFSB".utf8) {
            self = .xfs
        } else {
            self = bytes.dropFirst(0x438).starts(with: [0x53, 0xEF]) ? .ext4 : .raw
        }
    }

    /// The mkfs command, without the file argument.
    var command: [String]? {
        switch self {
        case .xfs: XFS.formatCommand
        case .ext4: ["/sbin/mkfs.ext4", "-q", "-F", "-E", "nodiscard,lazy_journal_init=1"]
        case .raw: nil
        }
    }
}
