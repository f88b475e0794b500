import Claims
import FoundationEssentials
import GlusterModel
import Logging

/// Docker's volume plugin protocol (docs/extend/plugins_volume.md in docker/cli): JSON in POST
/// requests. Podman detects an error only by the HTTP status (libpod/plugin/volume_api.go).
struct PluginProtocol: Sendable {
    struct Request: Codable, Sendable {
        var name: String?
        var id: String?
        var options: [String: String]?
        /// Only for ``releasePath``.
        var host: String?

        enum CodingKeys: String, CodingKey {
            case name = "Name"
            case id = "ID"
            case options = "Opts"
            case host = "Host"
        }
    }

    struct Response: Sendable {
        var status = 200
        var body: [String: JSONValue] = [:]
        /// Runs if the response cannot be delivered.
        var undo: (@Sendable () async -> Void)?
    }

    /// The call behind `gd2-docker release`. It reports an error with status 200.
    static let releasePath = "/Gd2.Release"

    let driver: VolumeDriver

    func respond(to path: String, body: [UInt8]) async -> Response {
        switch path {
        case "/Plugin.Activate": Response(body: ["Implements": .array([.string("VolumeDriver")])])
        case "/VolumeDriver.Capabilities":
            Response(body: ["Capabilities": .object(["Scope": .string("global")])])
        case "/VolumeDriver.List":
            await reporting("list volumes") {
                Response(body: ["Volumes": .array(try await driver.list().map { try info($0) })])
            }
        default: await respond(toCall: path, body: body)
        }
    }

    private func respond(toCall path: String, body: [UInt8]) async -> Response {
        guard let request = try? JSONDecoder().decode(Request.self, from: Data(body)),
            let name = request.name, VolumeDriver.isValid(name)
        else {
            let expected =
                "up to \(Limits.nameBytes) letters, digits, underscores, dots and hyphens"
            return Self.failure(400, "missing or invalid volume name: use \(expected)")
        }
        let verb = path == Self.releasePath ? "Release" : path.trimmingPrefix("/VolumeDriver.")
        // resume-containers looks for this text in the errors of containers.
        var response = await reporting("\(verb.lowercased()) gd2 volume \(name)") {
            try await perform(verb, name, request)
        }
        if path == Self.releasePath { response.status = 200 }
        return response
    }

    private func perform(_ verb: Substring, _ name: String, _ request: Request) async throws
        -> Response
    {
        let id = request.id ?? ""
        switch verb {
        case "Create": try await driver.create(name, options: request.options ?? [:])
        case "Remove": try await driver.remove(name)
        case "Unmount": try await driver.unmount(name, id: id)
        case "Release": try await driver.release(name, from: request.host ?? "")
        case "Get":
            let volume = try await driver.getOrAssume(name)
            return Response(body: ["Volume": try info(name, status: Self.status(of: volume))])
        case "Path": return Response(body: ["Mountpoint": try mountPoint(name)])
        case "Mount":
            return Response(body: ["Mountpoint": .string(try await driver.mount(name, id: id))]) {
                try? await driver.unmount(name, id: id, isUndelivered: true)
            }
        default: return Self.failure(404, "unknown plugin API call \(verb.prefix(100))")
        }
        return Response()
    }

    private func info(_ name: String, status: JSONValue? = nil) throws -> JSONValue {
        var info: [String: JSONValue] = ["Name": .string(name), "Mountpoint": try mountPoint(name)]
        info["Status"] = status
        return .object(info)
    }

    private static func status(of volume: KnownVolume?) -> JSONValue {
        guard let volume else { return .object(["state": .string("unconfirmed")]) }
        var status: [String: JSONValue] = ["handle": .string(volume.handle)]
        status["size"] = volume.bytes.map { .string(ByteSize.text($0)) }
        return .object(status)
    }

    private func mountPoint(_ name: String) throws -> JSONValue {
        .string(try driver.isMounted(name) ? driver.mountPoint(name) : "")
    }

    private func reporting(_ action: String, _ body: () async throws -> Response) async -> Response
    {
        do { return try await body() } catch {
            let message = "cannot \(action): \(error)"
            // Docker looks for every new volume in every plugin.
            if ClaimError(error).kind != .notFound {
                driver.log.warning("plugin call failed", metadata: ["error": "\(message)"])
            }
            return Self.failure(500, message)
        }
    }

    private static func failure(_ status: Int, _ message: String) -> Response {
        Response(status: status, body: ["Err": .string(message)])
    }
}
