/// A request to set one or both quota limits of a directory.
///
/// The first three fields are GlusterD2's.
public struct QuotaLimitReq: Hashable, Sendable, Codable {
    /// Path of an existing directory from the root of the volume, such as `/home/ann`.
    public var path: String
    /// Limit on bytes, such as `10GB`, in powers of 1024. If absent, that limit is unchanged.
    public var size: String?
    /// Limit on files and directories together. If absent, that limit is unchanged.
    public var objects: Int64?
    /// Soft limit for the limits in this request, such as `75%`. If absent, the previous value or
    /// the volume's default applies.
    public var softPercent: String?

    public init(
        path: String, size: String? = nil, objects: Int64? = nil, softPercent: String? = nil
    ) {
        self.path = path
        self.size = size
        self.objects = objects
        self.softPercent = softPercent
    }

    enum CodingKeys: String, CodingKey {
        case path
        case size = "size-usage-limit"
        case objects = "object-count-limit"
        case softPercent = "soft-limit-percent"
    }
}
