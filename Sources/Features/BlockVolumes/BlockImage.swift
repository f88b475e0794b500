import BlockVolumesAPI
import Disks
import GD2Error
import GlusterModel

/// A block volume, as a record of its hosting volume.
struct BlockImage: Hashable, Sendable, Codable {
    static let feature = "block-volumes"
    private static let bytesMax: UInt64 = 1 << 50

    enum Format: String, Sendable, Codable, CaseIterable {
        case xfs, ext4, raw

        /// Recognizes a file system by the magic number of its superblock (Linux
        /// fs/xfs/libxfs/xfs_format.h, `XFS_SB_MAGIC`; fs/ext4/ext4.h, `s_magic`).
        init(startingWith bytes: [UInt8]) {
            if bytes.starts(with: "XFSB".utf8) {
                self = .xfs
            } else {
                self = bytes.dropFirst(0x438).starts(with: [0x53, 0xEF]) ? .ext4 : .raw
            }
        }

        /// mkfs.xfs makes nothing smaller (xfsprogs 5.19, mkfs/xfs_mkfs.c, `validate_supported`).
        var bytesMin: UInt64 { self == .xfs ? 300 << 20 : 1 << 20 }

        /// The command that makes it, without the file.
        var command: [String]? {
            switch self {
            case .xfs: XFS.formatCommand
            case .ext4: ["/sbin/mkfs.ext4", "-q", "-F", "-E", "nodiscard,lazy_journal_init=1"]
            case .raw: nil
            }
        }
    }

    var name: String
    var bytes: UInt64
    var format: Format

    init(_ request: BlockVolumeCreateReq) throws(GD2Error) {
        guard request.name.wholeMatch(of: /[A-Za-z0-9][A-Za-z0-9_.\-]{0,127}/) != nil else {
            throw GD2Error(
                .invalid,
                "block volume name \"\(request.name.prefix(130))\" must have 1 to 128 letters, "
                    + "digits and -_., and begin with a letter or digit")
        }
        let type = (request.blockType ?? "").lowercased()
        guard let format = type.isEmpty ? .xfs : Format(rawValue: type) else {
            throw GD2Error(
                .invalid, "unknown block type \"\(type.prefix(50))\"; valid types: xfs, ext4, raw")
        }
        guard let bytes = request.size, (format.bytesMin...Self.bytesMax).contains(bytes) else {
            throw GD2Error(
                .invalid,
                "a block volume of type \(format.rawValue) needs a size from "
                    + "\(ByteSize.text(format.bytesMin)) to \(ByteSize.text(Self.bytesMax))")
        }
        (name, self.bytes, self.format) = (request.name, bytes, format)
    }

    func info(in volume: Volume) -> BlockVolumeInfo {
        BlockVolumeInfo(
            name: name, hostingVolume: "\(volume.name)", size: bytes, blockType: format.rawValue)
    }
}
