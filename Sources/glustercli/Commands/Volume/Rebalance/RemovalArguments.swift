package import CLIClient
package import GD2Error
package import RESTAPI

/// Parses `[replica N] HOST:/PATH... ACTION`, the syntax of `gluster`.
package struct RemovalArguments {
    enum Action: String { case start, status, stop, commit, force }

    package enum Operation {
        /// Starts, stops or shows the migration of files off the bricks.
        case migration(ReportOperation)
        /// The job that removes the bricks.
        case removal(ChangeOperation<VolumeInfo>)
    }

    let action: Action
    let request: VolShrinkReq
    private let namedBricks: String?

    package init(_ arguments: [String]) throws(GD2Error) {
        var rest = arguments[...]
        guard let action = rest.popLast().flatMap({ Action(rawValue: $0.lowercased()) }) else {
            throw GD2Error(
                .invalid, "the last argument must be start, status, stop, commit or force")
        }
        self.action = action
        var request = VolShrinkReq(bricks: [])
        if rest.first == "replica" {
            guard let count = rest.dropFirst().first.flatMap({ Int($0) }), count > 0 else {
                throw GD2Error(.invalid, "replica must be followed by a positive number")
            }
            request.replica = count
            rest = rest.dropFirst(2)
        }
        for word in rest {
            let brick = try BrickSpec(validating: word)
            request.bricks.append(BrickReq(peerid: brick.host, path: "\(brick.path)"))
        }
        // A volume has only one removal at a time, so status and stop need no bricks.
        if request.bricks.isEmpty, action != .status, action != .stop {
            throw GD2Error(.invalid, "no bricks specified; list each brick to remove as HOST:/PATH")
        }
        request.force = action == .force ? true : nil
        self.request = request
        namedBricks = Self.bricks(in: arguments)
    }

    package func operation(on name: String, fence: [String]? = nil, discardsData: Bool = false)
        throws -> Operation
    {
        var body = request
        body.fence = fence
        body.discardData = discardsData ? true : nil
        switch action {
        case .status:
            let status = try API.volumeShrinkStatus(name).query("bricks", namedBricks)
            return .migration(ReportOperation(reading: status) { $0.report(of: "remove-brick") })
        case .start:
            let start = ChangeOperation(try API.volumeShrinkStart(name, body: body)) { common in
                let options = try await common.client.volume(name).options
                try common.confirmMigration(of: name, options: options)
                if let prompt = Self.migrationPrompt(name, options: options) {
                    try common.confirm(prompt)
                }
            }
            let outcome =
                "volume \(name): started migrating files off the bricks; see glustercli volume "
                + "remove-brick \(name) status"
            return .migration(ReportOperation(changing: start, outcome: outcome))
        case .stop:
            let stop = try API.volumeShrinkStop(name).query("bricks", namedBricks)
            let outcome =
                "volume \(name): brick removal stopped; to redistribute files over all bricks, run "
                + "glustercli volume rebalance \(name) start"
            return .migration(ReportOperation(changing: stop, outcome: outcome))
        case .commit, .force:
            let shrink = try API.volumeShrink(name, body: body)
            return .removal(
                ChangeOperation(shrink) { common in
                    try await common.confirmLoss(of: shrink, if: discardsData)
                    guard action == .force, !discardsData else { return }
                    try await common.confirm(
                        "Remove these bricks from volume \(name)? Files stored only on them will "
                            + "be lost.", withPlanOf: shrink)
                }.confirmingLosses(if: action == .commit && !discardsData))
        }
    }

    /// Returns the query parameter that makes gd2-rest check that the bricks in `arguments` are
    /// being removed.
    package static func bricks(in arguments: [String]) -> String? {
        let bricks = arguments.filter { $0.contains(":/") }.joined(separator: ",")
        return bricks.isEmpty ? nil : bricks
    }

    /// Returns nil if DHT skips files that clients are writing, which is the default.
    static func migrationPrompt(_ name: String, options: [String: String]) -> String? {
        guard options["cluster.force-migration"] == "on" else { return nil }
        return
            "cluster.force-migration is enabled on volume \(name), so files that clients write to "
            + "during migration may be corrupted. Start anyway?"
    }
}
