import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI

extension ControlPart {
    static let locks = ControlPart(
        .locks, dependents: nil, credentials: nil, routes: [ClearLocks.route])
}

enum ClearLocks {
    static let route = API.clearLocks.change(
        plan: { body, call, core in
            let (volume, spec) = try await spec(body, call, core)
            return DryRunInfo(changes: [
                PendingChange(
                    .delete, "volume/\(volume.name)",
                    "\(body.kind) \(body.type) locks on \(spec.path) would be cleared")
            ])
        },
        answer: { body, call, core in
            let (volume, spec) = try await spec(body, call, core)
            return try await core.sendToAny(LockCalls.clear, spec, of: volume)
        })

    /// `clrlk_parse_args` truncates a name at a space or a slash, and would clear the wrong locks.
    static func attribute(_ body: ClearLocksReq) throws(GD2Error) -> String {
        let name = "glusterfs.clrlk.t\(body.type.rawValue).k\(body.kind.rawValue)"
        guard let only = body.only else { return name }
        if body.type == .entry {
            guard (1...200).contains(only.utf8.count),
                only.utf8.allSatisfy({ $0 > 0x20 && $0 != UInt8(ascii: "/") })
            else {
                throw GD2Error(
                    .invalid,
                    "invalid entry name: expected a file name of 1 to 200 bytes, without spaces "
                        + "or slashes; omit the name to match all entries"
                )
            }
        } else if only.wholeMatch(of: /[0-2],[0-9]{1,19}-[0-9]{1,19}/) == nil {
            throw GD2Error(
                .invalid,
                "invalid lock range: expected WHENCE,START-LENGTH as shown in a statedump, such "
                    + "as 0,0-0"
            )
        }
        return "\(name).\(only)"
    }

    private static func spec(_ body: ClearLocksReq, _ call: RouteCall, _ core: any VolumeCore)
        async throws -> (Volume, LockCalls.Request)
    {
        let volume = try await core.startedVolume(call.volume)
        return try (
            volume,
            LockCalls.Request(
                volume: volume.id, path: VolumePath(validating: body.path),
                attribute: attribute(body))
        )
    }
}
