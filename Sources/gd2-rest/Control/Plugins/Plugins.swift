import FoundationEssentials
package import GD2Error
import Glibc
import HostSystem
import NIOCore
import RESTAPI

/// The plugins that have registered with this node. Each serves HTTP on `NAME.sock` in one folder,
/// so that a registration can't point gd2-rest at any other socket.
package actor Plugins {
    private let file: String
    private let folder: String
    private let programs: any LocalPrograms
    /// Descriptions by name.
    private var known: [String: String]

    /// Without a readable `file` there are none, until they register again.
    init(file: String, folder: String, programs: any LocalPrograms) {
        self.file = file
        self.folder = folder
        self.programs = programs
        let bytes = (try? DurableFile.read(file, atMost: Limits.pluginFileBytes)) ?? []
        known = (try? JSONDecoder().decode([String: String].self, from: Data(bytes))) ?? [:]
    }

    func register(_ request: PluginReq, isDryRun: Bool) throws {
        let (name, description) = (request.name, request.description ?? "")
        guard name.allSatisfy(\.isASCII), name.wholeMatch(of: /[a-z][a-z0-9-]{0,31}/) != nil else {
            throw GD2Error(
                .invalid,
                "plugin name \"\(name)\" must be a letter, then up to 31 of a-z, 0-9 and -")
        }
        guard description.utf8.count <= Limits.noteBytes else {
            throw GD2Error(
                .invalid, "the description is too long: at most \(Limits.noteBytes) bytes")
        }
        guard known[name] != nil || known.count < Limits.pluginsMax else {
            throw GD2Error(.conflict, "this node has \(Limits.pluginsMax) plugins already")
        }
        guard access(socket(name), W_OK) == 0 else {
            throw GD2Error(
                .conflict, "gd2-rest cannot use \(socket(name)): listen there first, with mode 0660"
            )
        }
        if !isDryRun { try save(known.merging([name: description]) { $1 }) }
    }

    func remove(_ name: String, isDryRun: Bool) throws {
        _ = try socket(of: name)
        if !isDryRun { try save(known.filter { $0.key != name }) }
    }

    /// The socket of a plugin that has registered.
    package func socket(of name: String) throws(GD2Error) -> String {
        guard known[name] != nil else {
            throw GD2Error(.notFound, "this node has no plugin \(name): see glustercli plugin list")
        }
        return socket(name)
    }

    /// Asks all of them for their health at once.
    func all(within limit: Duration) async -> [PluginInfo] {
        await withTaskGroup(of: PluginInfo.self) { group in
            for (name, description) in known {
                let (socket, programs) = (socket(name), programs)
                group.addTask {
                    let answer = await firstAnswer(within: limit) {
                        try? await programs.get("/health", on: socket)
                    }
                    return PluginInfo(
                        name: name, description: description, problem: Self.problem(answer))
                }
            }
            var all: [PluginInfo] = []
            for await info in group { all.append(info) }
            return all.sorted { $0.name < $1.name }
        }
    }

    private static func problem(_ answer: (status: Int, body: ByteBuffer)?) -> String? {
        guard let answer else { return "it does not answer" }
        guard answer.status >= 300 else { return nil }
        let line = answer.body.readableBytesView.prefix(Limits.noteBytes).prefix { $0 >= 0x20 }
        return line.isEmpty
            ? "its health check answers \(answer.status)" : String(decoding: line, as: UTF8.self)
    }

    private func socket(_ name: String) -> String { "\(folder)/\(name).sock" }

    private func save(_ new: [String: String]) throws {
        try DurableFile.replace(file, with: Array(JSONEncoder().encode(new)))
        known = new
    }
}
