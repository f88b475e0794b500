package import CLIClient
package import GD2Error
import RESTAPI

/// Sets or resets options of a volume, or of the cluster for the name `all`.
package struct OptionChange {
    private let name: String
    let request: APIRequest<Void>
    /// Whether bricks may need to move into or out of a shared process.
    private let affectsMultiplexing: Bool

    package init(setting options: [String: String], of name: String) throws {
        let body = VolOptionReq(options: options)
        self.name = name
        request =
            try name == "all"
            ? API.setClusterOptions(body: body).ignoringAnswer
            : API.volumeOptions(name, body: body).ignoringAnswer
        affectsMultiplexing =
            name == "all" && options.keys.contains { $0.hasSuffix("brick-multiplex") }
    }

    /// No options, or the word `all`, resets all options.
    package init(resetting options: [String], of name: String, force: Bool) throws {
        let options = options.filter { $0 != "all" }
        let body = VolOptionResetReq(options: options, force: force, all: options.isEmpty)
        self.name = name
        request =
            try name == "all"
            ? API.resetClusterOptions(body: body).ignoringAnswer
            : API.volumeReset(name, body: body).ignoringAnswer
        affectsMultiplexing = name == "all"
    }

    /// Calls `report` with the response body once the volume's processes have applied the options.
    /// If `mayAsk` is true, may then prompt to restart bricks.
    package func run(
        _ common: CommonOptions, mayAsk: Bool, report: ([UInt8]) throws -> Void = { _ in }
    ) async throws {
        let answer = try await common.change(request)
        defer { note(answer) }
        if name != "all" {
            let needsRestart = answer.headers[brickRestartHeader.lowercased()] != nil
            try await common.confirmOptions(of: name, expectsRestart: needsRestart)
        }
        try report(answer.body)
        if affectsMultiplexing { try await VolumeRestartBricks.offer(common, mayAsk: mayAsk) }
    }

    /// Parses KEY VALUE pairs. A duplicate key is an error, because the request cannot represent
    /// it.
    package static func options(_ arguments: ArraySlice<String>, of name: String) throws(GD2Error)
        -> [String: String]
    {
        guard !arguments.isEmpty, arguments.count.isMultiple(of: 2) else {
            throw GD2Error(
                .invalid,
                "each option needs a name and a value, "
                    + "as in glustercli volume set \(name) performance.cache-size 64MB")
        }
        var options: [String: String] = [:]
        for index in stride(from: arguments.startIndex, to: arguments.endIndex, by: 2) {
            let (key, value) = (arguments[index], arguments[index + 1])
            guard options.updateValue(value, forKey: key) == nil else {
                throw GD2Error(
                    .invalid,
                    key == "group"
                        ? "\"group\" is specified more than once; apply one option group at a time"
                        : "option \(key) is specified more than once")
            }
        }
        return options
    }

    /// Prints a note about options that the bricks don't use yet.
    private func note(_ answer: APIResponse<Void>) {
        guard let keys = answer.headers[brickRestartHeader.lowercased()] else { return }
        writeError(
            "note: the change to \(keys) takes effect when the bricks restart. Unless glustercli "
                + "cluster restarts lists them for an automatic restart, run glustercli volume "
                + "stop \(name), then start the volume again"
        )
    }
}
