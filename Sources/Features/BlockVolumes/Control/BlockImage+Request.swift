import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel

extension BlockImage {
    private static let bytesMax: UInt64 = 1 << 50

    init(_ request: BlockVolumeCreateReq) throws(GD2Error) {
        guard request.name.wholeMatch(of: /[A-Za-z0-9][A-Za-z0-9_.\-]{0,127}/) != nil else {
            throw GD2Error(
                .invalid,
                "invalid block volume name \"\(request.name.prefix(130))\": "
                    + "expected 1 to 128 letters, digits, hyphens, underscores or periods, "
                    + "starting with a letter or digit"
            )
        }
        let type = (request.blockType ?? "").lowercased()
        guard let format = type.isEmpty ? .xfs : Format(rawValue: type) else {
            throw GD2Error(
                .invalid, "unknown block type \"\(type.prefix(50))\"; valid types: xfs, ext4, raw")
        }
        guard let bytes = request.size, (format.bytesMin...Self.bytesMax).contains(bytes) else {
            throw GD2Error(
                .invalid,
                "the size of \(format.rawValue) block volumes must be between "
                    + "\(ByteSize.text(format.bytesMin)) and \(ByteSize.text(Self.bytesMax))")
        }
        self.init(name: request.name, bytes: bytes, format: format)
    }

    func info(in volume: Volume) -> BlockVolumeInfo {
        BlockVolumeInfo(
            name: name, hostingVolume: "\(volume.name)", size: bytes, blockType: format.rawValue)
    }
}

extension BlockImage.Format {
    /// The XFS minimum comes from mkfs.xfs (xfsprogs 5.19, mkfs/xfs_mkfs.c, `validate_supported`).
    fileprivate var bytesMin: UInt64 { self == .xfs ? 300 << 20 : 1 << 20 }
}
