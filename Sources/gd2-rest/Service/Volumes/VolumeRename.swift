import GD2Error
import GlusterModel
import HTTPTypes
import Hummingbird
import RESTAPI
import StoreAPI
import StoreMirror
import StoreSchema

/// Another name for a volume. Its xlators keep theirs, so no brick or client notices.
struct VolumeRename: Sendable {
    let routes: VolumeRoutes
    /// Features may object.
    let check: @Sendable (Volume) async throws -> Void
    private var changes: VolumeChanges { routes.changes }

    var listed: [ListedRoute] {
        [
            ListedRoute(
                name: "VolumeRename", method: .post, path: "/v1/volumes/{volume}/rename",
                request: VolRenameReq.self, response: VolumeInfo.self
            ) { request, context in
                let (volume, name) = try await wish(request, context)
                return try await routes.answer(context) { _, asked in
                    try await changes.admitting(volume, as: name, asked) { asked in
                        try await rename(volume, to: name, asked)
                    }
                }
            }.asJob().planned { request, context in
                let (volume, name) = try await wish(request, context)
                try await changes.refuseLocked(volume.name)
                try await changes.admit(volume, name)
                let text =
                    "volume \(volume.name) would be called \(name); clients could use both names"
                return DryRunInfo(changes: [
                    PendingChange(
                        .set, "volume/\(volume.name)", text, from: "\(volume.name)", to: "\(name)")
                ])
            }
        ]
    }

    private func wish(_ request: Request, _ context: RESTContext) async throws -> (
        Volume, VolumeName
    ) {
        let text = try await request.value(VolRenameReq.self).name
        let name = try VolumeChanges.checking { () throws(VolumeNameError) in
            try VolumeName(validating: text)
        }
        try context.caller.grant.require(volume: text)
        let state = try await changes.fresh()
        let volume = try changes.volume(context.parameters.require("volume"), in: state)
        if volume.head.formerNames?.contains(name) != true {
            try VolumeChanges.checkFree(name, state)
            guard volume.allNames.count < Limits.namesPerVolume else {
                throw GD2Error(
                    .conflict,
                    "volume \(volume.name) has had \(Limits.namesPerVolume) names, which is the "
                        + "limit: use one of these again"
                )
            }
        }
        try await check(volume)
        try await changes.gates.require(.rename)
        return (volume, name)
    }

    private func rename(_ volume: Volume, to name: VolumeName, _ asked: ChangeRequest) async throws
        -> VolumeChanges.Changed
    {
        let keys = try await changes.mirror.identity(of: changes.store).keys
        let (key, isNew) = (keys.volumeName(name), !volume.allNames.contains(name))
        return try await changes.setState(
            "\(volume.name)", "rename-volume", asked,
            if: isNew
                ? [key, keys.lock("volume/\(name)")].map { .createRevision(key: $0, equals: 0) }
                : [],
            with: [.put(key: key, value: Array(volume.id.description.utf8))]
        ) { head throws(GD2Error) in
            guard head == volume.head else {
                throw GD2Error(
                    .conflict, "volume \(volume.name) was just changed by others: try again")
            }
            head.formerNames = volume.allNames.filter { $0 != name }
            head.name = name
        }
    }
}

extension VolumeChanges {
    static func checkFree(_ name: VolumeName, _ state: ClusterState) throws(GD2Error) {
        guard let owner = state.volume(everNamed: "\(name)") else { return }
        guard owner.name != name else { throw GD2Error(.conflict, "volume \(name) already exists") }
        throw GD2Error(
            .conflict,
            "\(name) is a former name of volume \(owner.name), and its clients may still use it: "
                + "choose another"
        )
    }
}
