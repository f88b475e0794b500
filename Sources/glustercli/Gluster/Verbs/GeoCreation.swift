import CLIClient
import FeatureAPI
import FeatureCommands
import GD2Error
import RESTAPI

/// `volume geo-replication … create`. As with glusterd, the session can be created before the
/// secondary accepts its key. `push-pem` changes the secondary only after gd2-rest has checked it.
struct GeoCreation {
    private let request: GeoSyntax
    private let site: SecondarySite
    private let common: CommonOptions
    private var volume: String { request.names[0] }

    /// `existing` is the session that `force` creates again.
    init(_ request: GeoSyntax, existing: GeorepSession?, _ common: CommonOptions) throws {
        self.request = request
        self.common = common
        let port = request.port ?? existing?.options["ssh-port"].flatMap { Int($0) }
        site = SecondarySite(
            address: try RemoteAddress(request.names[1]), port: port ?? GeoOperations.defaultSSHPort
        )
    }

    func run() async throws {
        guard request.pushesKey else {
            try await create()
            return
        }
        let keys = try await common.change(API.georepSSHKeyGenerate(volume, body: nil)).value
        var secondary = try await create()
        if secondary == nil { secondary = try await site.volume() }
        guard let secondary else {
            // The secondary already accepts the key, so a failed login is not an error.
            writeError("warning: the SSH key was not copied to the secondary. \(site.loginFailure)")
            return
        }
        try await site.authorize(keys.first?.text ?? "", of: volume, for: secondary)
    }

    /// Returns the secondary volume if it has yet to accept the key.
    @discardableResult
    private func create() async throws -> RemoteVolume? {
        do {
            try await common.change(API.georepCreateByName(body: body(hosts: [])))
            return nil
        } catch let error as GD2Error where error.fields["reason"] == GeorepCreateReq.missingKey {
            guard let secondary = try await lookUp() else {
                throw Refusal(
                    "\(site.loginFailure) Set up passwordless SSH, or authorize this volume's key "
                        + "on the secondary (see glustercli geo-replication key \(volume)).")
            }
            try await common.change(
                API.georepCreate(volume, secondary.id, body: body(hosts: secondary.hosts)))
            if !request.pushesKey {
                writeError(
                    "warning: this volume's SSH key is not yet authorized on \(site.address.host); "
                        + "to print the key, run glustercli geo-replication key \(volume)")
            }
            return secondary
        }
    }

    private func lookUp() async throws -> RemoteVolume? {
        if let found = try await site.volume() { return found }
        return request.needsLogin ? nil : try await site.volumeWithoutLogin()
    }

    private func body(hosts: [String]) -> GeorepCreateReq {
        let address = site.address
        var body = GeorepCreateReq(
            volume: volume, remoteUser: address.user,
            remoteHosts: ([address.host] + hosts).map { GeorepHost($0) },
            remoteVolume: address.volume, sshPort: site.port)
        if request.isForced { body.force = true }
        return body
    }
}
