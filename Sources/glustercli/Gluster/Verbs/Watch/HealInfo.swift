import CLIClient
import CLICommands
import Formats
import GD2Error
import RESTAPI

/// The forms of `volume heal` that glusterd's CLI passes to glfsheal (GlusterFS
/// heal/src/glfs-heal.c).
enum GlusterHealInfo {
    /// Prints glfsheal's report, which examines each entry under its locks. If glfsheal fails or
    /// takes too long, prints what the bricks' indices list instead.
    static func show(
        _ view: HealReport.View, _ action: HealAction, _ given: GlusterArguments,
        _ cluster: GlusterCluster
    ) async throws -> Reply? {
        let volume = try await volume(given.name, allowsDisperse: true, cluster)
        let isXML = cluster.call.isXML
        let request = try API.healReport(volume.id).query("view", view.rawValue)
            .query("format", isXML ? "xml" : nil)
        if given.common.output == .table, let report = try? await cluster.get(request) {
            let bricks = volume.subvols.flatMap(\.bricks).filter { $0.type != .thinArbiter }
            let names = bricks.map { "\($0.host):\($0.path)" }
            try write(renaming(report.output, to: names, isXML: isXML))
            return nil
        }
        let route =
            switch view {
            case .entries: API.selfHealInfo
            case .summary: API.selfHealInfoSummary
            case .splitBrain: API.splitBrainInfo
            }
        let bricks = try await cluster.get(route(volume.id))
        guard bricks.contains(where: \.isConnected) else {
            throw failure(
                "Volume \(volume.name) is not started (Or) All the bricks are not running.",
                errno: 107, cluster)
        }
        // While all bricks are online, the listing omits recently written dispersed files, and
        // glfsheal may have been waiting for the heal of one of those.
        if given.common.output == .table, view != .splitBrain, !GlusterHeal.isReplicated(volume),
            bricks.allSatisfy({ $0.isConnected && $0.totalEntries == 0 })
        {
            throw failure(
                "cannot check whether volume \(volume.name) is healed: glfsheal failed or timed "
                    + "out; try again, or see /var/log/glusterfs/glfsheal-\(volume.name).log",
                errno: 11, cluster)
        }
        guard isXML else {
            return try await given.show(action.operation(on: given.name, usesGlfshealStatus: true))
        }
        let all = bricks.map { $0.glusterXML(view == .summary) }
        return Reply(text: "", xml: [XML("healInfo", [XML("bricks", all)])], isXMLFirst: true)
    }

    /// glfsheal names bricks by the addresses in the volfile, in volume order. Monitoring tools
    /// expect the names that `volume info` shows.
    static func renaming(_ report: String, to names: [String], isXML: Bool) -> String {
        var rest = names[...]
        return report.allLines.map { (line: Substring) -> String in
            let isName =
                isXML ? line.withoutOuterBlanks.hasPrefix("<name>") : line.hasPrefix("Brick ")
            guard isName, let name = rest.popFirst() else { return String(line).onOneLine + "\n" }
            return isXML ? XML("name", name).written(4) : "Brick \(name)\n"
        }.joined()
    }

    static func resolve(
        _ choice: SplitBrainChoice, _ body: SplitBrainReq, _ given: GlusterArguments,
        _ cluster: GlusterCluster
    ) async throws {
        let volume = try await volume(given.name, allowsDisperse: false, cluster)
        let result: SplitBrainInfo
        do {
            let request = try API.splitBrain(volume.name, choice.rawValue, body: body)
            result = try await given.common.change(request).value
        } catch let error as GD2Error { throw failure(error.message, status: 1, cluster) }
        let subject = body.filename ?? "the files in split-brain"
        let summary =
            result.isHealed ? "Healed \(subject)." : "Healing \(subject) in the background."
        try write(renaming(result.output ?? summary, to: [], isXML: false))
    }

    /// Returns a started volume of a type that glfsheal supports.
    static func volume(_ name: String, allowsDisperse: Bool, _ cluster: GlusterCluster) async throws
        -> VolumeInfo
    {
        let volume: VolumeInfo
        do { volume = try await cluster.volume(name) } catch let missing as Refusal {
            throw failure(missing.message, errno: 2, cluster)
        }
        guard volume.state == .started else {
            throw failure("\(name): Not able to fetch volfile from glusterd", errno: 5, cluster)
        }
        guard GlusterHeal.isReplicated(volume) || allowsDisperse && volume.type != .distribute
        else {
            let types = allowsDisperse ? "replicate/disperse" : "replicate"
            throw failure(
                "This command is supported for only volumes of \(types) type. "
                    + "Volume \(name) is not of type \(types)", errno: 22, cluster)
        }
        return volume
    }

    /// When glfsheal cannot open the volume, its exit status is the negated error number.
    private static func failure(_ cause: String, errno: Int, _ cluster: GlusterCluster) -> Refusal {
        var refusal = failure(cause, status: Int32(256 - errno), cluster)
        refusal.number = errno
        return refusal
    }

    /// Prints the cause to standard output, as glfsheal does, and returns the error to throw.
    static func failure(_ cause: String, status: Int32, _ cluster: GlusterCluster) -> Refusal {
        if !cluster.call.isXML { try? write(cause + "\n") }
        var refusal = Refusal(cause, line: "Volume heal failed.")
        refusal.xml = [XML("healInfo", [XML("bricks")])]
        refusal.status = status
        return refusal
    }
}

extension BrickHealInfo {
    /// As GlusterFS's heal/src/glfs-heal.c writes it.
    fileprivate func glusterXML(_ isSummary: Bool) -> XML {
        let number = { (count: Int?) in
            isConnected ? "\(max(0, count ?? 0))" : "-"
        }
        let splitBrains = splitBrainEntries.map { number($0) } ?? "-"
        let counts =
            isSummary
            ? [
                XML("totalNumberOfEntries", number(totalEntries)),
                XML("numberOfEntriesInHealPending", number(pendingEntries)),
                XML("numberOfEntriesInSplitBrain", splitBrains),
                XML("numberOfEntriesPossiblyHealing", number(0)),
            ]
            : (entries ?? []).map { entry in
                var file = XML("file", entry.path.isEmpty ? "<gfid:\(entry.gfid)>" : entry.path)
                file.attributes = [("gfid", entry.gfid)]
                return file
            } + [XML("numberOfEntries", number(totalEntries))]
        let shownStatus = isConnected ? status : "Transport endpoint is not connected"
        var brick = XML("brick", [XML("name", name), XML("status", shownStatus)] + counts)
        brick.attributes = [("hostUuid", hostID)]
        return brick
    }
}
