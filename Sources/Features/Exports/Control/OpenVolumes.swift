import Feature
import FeatureModel
import GD2Error
import GlusterModel

/// Finds the exports that clients can bypass by mounting the volume directly.
enum OpenVolumes {
    static let healthCheck = HealthCheck(
        "access to exported volumes", codes: ["VOLUME_OPEN"], examine: OpenVolumes.examine)

    @Sendable static func examine(_ core: any VolumeCore) async throws(GD2Error) -> [FeatureFinding]
    {
        guard let records = try await ExportRecords.ifAny(core), !records.exports.isEmpty else {
            return []
        }
        return try await core.volumes().compactMap { finding(for: records.exports(of: $0), of: $0) }
    }

    static func notes(for export: Export, of volume: Volume?) -> [String] {
        guard let volume, let found = finding(for: [export], of: volume) else { return [] }
        return ["\(found.why); \(found.next) \(found.command)"]
    }

    private static func finding(for exports: [Export], of volume: Volume) -> FeatureFinding? {
        let restricted = exports.filter(\.isRestricted)
        guard !restricted.isEmpty, volume.accessRules.isOpen else { return nil }
        let close = "glustercli volume set \(volume.name) auth.allow"
        var finding = FeatureFinding(
            code: "VOLUME_OPEN", isError: false, volume: volume.name,
            why: "volume \(volume.name) has no client list, so hosts can bypass "
                + "\(restricted.listed) with a GlusterFS mount",
            next: "list the hosts that mount the volume in auth.allow or, if only gateways "
                + "need it, run",
            remedy: .setOption("auth.allow", to: AccessRules.noClients, of: "\(volume.name)"))
        // The volume plugins are ordinary clients, which that command would disconnect.
        if volume.head.metadata.keys.contains(where: { $0.hasPrefix("claim.") }) {
            finding.next =
                "pass the subnets of your Kubernetes or Docker hosts to \(close); to list the "
                + "current clients, run"
            finding.command = "glustercli volume status \(volume.name) clients"
        }
        return finding
    }
}
