import FoundationEssentials
package import GD2Error
import Glibc
import HostSystem
import NIOCore
import RESTAPI

/// The plugins that have registered with this node. Each serves HTTP on `NAME.sock` in one
/// directory, so that a registration can't point gd2-rest at any other socket.
package actor Plugins {
    private let file: String
    private let directory: String
    private let programs: any LocalPrograms
    /// Descriptions by name.
    private var known: [String: String]

    /// If `file` is unreadable, the list starts empty and plugins must register again.
    init(file: String, directory: String, programs: any LocalPrograms) {
        self.file = file
        self.directory = directory
        self.programs = programs
        let bytes = (try? DurableFile.read(file, atMost: Limits.pluginFileBytes)) ?? []
        known = (try? JSONDecoder().decode([String: String].self, from: Data(bytes))) ?? [:]
    }

    func register(_ request: PluginReq, isDryRun: Bool) throws {
        let (name, description) = (request.name, request.description ?? "")
        guard name.allSatisfy(\.isASCII), name.wholeMatch(of: /[a-z][a-z0-9-]{0,31}/) != nil else {
            throw GD2Error(
                .invalid,
                "invalid plugin name \"\(name)\": use a lowercase letter followed by up to 31 "
                    + "lowercase letters, digits and hyphens"
            )
        }
        guard description.utf8.count <= Limits.noteBytes else {
            throw GD2Error(
                .invalid, "the description is too long: the limit is \(Limits.noteBytes) bytes")
        }
        guard known[name] != nil || known.count < Limits.pluginsMax else {
            throw GD2Error(
                .conflict,
                "cannot register plugin \(name): this node has reached the limit of "
                    + "\(Limits.pluginsMax) plugins"
            )
        }
        guard access(socket(name), W_OK) == 0 else {
            throw GD2Error(
                .conflict,
                "gd2-rest cannot access \(socket(name)); the plugin must listen on this socket, "
                    + "with mode 0660, before it can be registered"
            )
        }
        if !isDryRun { try save(known.merging([name: description]) { $1 }) }
    }

    func remove(_ name: String, isDryRun: Bool) throws {
        _ = try socket(of: name)
        if !isDryRun { try save(known.filter { $0.key != name }) }
    }

    /// Returns the socket of a registered plugin.
    package func socket(of name: String) throws(GD2Error) -> String {
        guard known[name] != nil else {
            throw GD2Error(
                .notFound,
                "plugin \(name) is not registered on this node; see glustercli plugin list")
        }
        return socket(name)
    }

    /// Checks the health of all plugins in parallel.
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
        guard let answer else { return "not responding" }
        guard answer.status >= 300 else { return nil }
        let line = answer.body.readableBytesView.prefix(Limits.noteBytes).prefix { $0 >= 0x20 }
        return line.isEmpty
            ? "health check returned HTTP \(answer.status)" : String(decoding: line, as: UTF8.self)
    }

    private func socket(_ name: String) -> String { "\(directory)/\(name).sock" }

    private func save(_ new: [String: String]) throws {
        try DurableFile.replace(file, with: Array(JSONEncoder().encode(new)))
        known = new
    }
}
