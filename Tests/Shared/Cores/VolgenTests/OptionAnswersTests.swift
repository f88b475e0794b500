import Formats
import GlusterModel
import Testing
import Volgen
import VolumeOptions

/// Each option in the map of GlusterFS 10.3 is accepted or rejected as in glusterd, and changes the
/// same lines of the same volfiles. These tests are CPU-bound, so they run serially and yield to
/// other tests that are waiting for responses.
@Suite(.serialized) struct OptionAnswersTests {
    private static let answers = Result { try OptionAnswers.read() }
    private static let bases = Result {
        try Dictionary(
            uniqueKeysWithValues: ["rep", "disp", "dist", "full", "stopped"].map {
                ($0, try VolumeBase($0))
            })
    }
    private let table = OptionTable.standard
    private let answers: OptionAnswers
    private let bases: [String: VolumeBase]

    init() throws {
        answers = try Self.answers.get()
        bases = try Self.bases.get()
    }

    @Test(arguments: try answers.get().sets)
    func everyAnswerIsGlusterds(requested: OptionAnswers.Asked) async throws {
        // glusterd may treat values alike that gd2 does not, so every value is compared, but only
        // two per outcome that changes nothing. Generating volfiles is slow, so among values with
        // the same outcome, the first checks all volfiles and each later value checks one.
        var compared: [Int: Set<[String: String]>] = [:]
        var turns: [[String]: Int] = [:]
        for (name, answers) in requested.answers.sorted(by: { $0.key < $1.key }) {
            for answer in answers {
                await Task.yield()
                let outcome = self.answers.outcomes[answer.outcome]
                let changes = requested.changes(answer)
                if let problem = disagreement(changes, outcome, on: name).problem {
                    Issue.record("\(name) \(changes): \(problem)")
                }
                let changesNothing = outcome.files?.isEmpty ?? true
                // For subnets, the volfile differs on purpose (see ClientAddresses).
                let isNetwork =
                    requested.key.hasPrefix("auth.") && changes.values.contains { $0.contains("/") }
                // See `readSubvolumeAppliesOnlyToItsReplicaSet`.
                let isPerSet = requested.key == "cluster.read-subvolume"
                guard outcome.no == nil, !isNetwork, !isPerSet, let base = bases[name],
                    case .success(let values) = validated(changes, of: name),
                    !changesNothing || compared[answer.outcome, default: []].count < 2,
                    compared[answer.outcome, default: []].insert(values).inserted
                else { continue }
                let turn = turns[[name, "\(answer.outcome)"]]
                turns[[name, "\(answer.outcome)"], default: -1] += 1
                let value = values.count == 1 ? values.first?.value : nil
                let problems = try base.differences(
                    with: values, self.answers, outcome, value: value ?? requested.value(answer),
                    turn: changesNothing ? nil : turn)
                for problem in problems { Issue.record("\(name) \(changes): \(problem)") }
            }
        }
    }

    @Test func readSubvolumeAppliesOnlyToItsReplicaSet() throws {
        let golden = try #require(bases["rep"]).golden
        var volume = golden.volume
        volume.options["cluster.read-subvolume"] = "rep-client-0"
        let volfile = try #require(try golden.volfile("rep.tcp-fuse.vol", of: volume))
        let names = volfile.xlators.filter { $0["read-subvolume"] != nil }.map(\.name)
        #expect(names == ["rep-replicate-0"])
    }

    @Test func everyOptionInTheMapWasCaptured() throws {
        let requests = Set(answers.sets.map(\.key))
        let own = [
            ClusterOptions.quorumActionKey, ClusterOptions.defaultAllowKey, Volume.networksKey,
        ]
        for entry in table.entries where !entry.key.contains("/") && !own.contains(entry.key) {
            guard entry.opVersion <= GlusterRelease.v10.opVersion else { continue }
            #expect(requests.contains(entry.key), "\(entry.key)")
        }
        let count = answers.sets.flatMap(\.answers.values).map(\.count).reduce(0, +)
        #expect(count > 10_000)
    }

    @Test func everyAcceptedDifferenceOccurs() {
        var seen: Set<OptionDifference> = []
        for requests in answers.sets {
            for (name, answers) in requests.answers {
                for answer in answers {
                    let outcome = self.answers.outcomes[answer.outcome]
                    let difference = disagreement(requests.changes(answer), outcome, on: name)
                    if let accepted = difference.accepted { seen.insert(accepted) }
                }
            }
        }
        #expect(Set(OptionDifference.allCases).subtracting(seen) == [])
    }

    /// A running brick is notified of a new volfile only if its xlators are unchanged.
    @Test func optionsThatChangeBrickXlatorsNeedARestart() throws {
        for requests in answers.sets where !requests.key.contains(" ") {
            for (name, given) in requests.answers {
                guard let base = bases[name] else { continue }
                let restarts = given.contains { answer in
                    (answers.outcomes[answer.outcome].files ?? []).contains { pair in
                        answers.files[pair[0]].contains { file in
                            base.isBrick(file)
                                && base.changesXlators(file, answers, pair[1])
                        }
                    }
                }
                if restarts { #expect(table.needsBrickRestart(requests.key), "\(requests.key)") }
            }
        }
    }

    private func disagreement(
        _ changes: [String: String], _ outcome: OptionAnswers.Outcome, on name: String
    ) -> (problem: String?, accepted: OptionDifference?) {
        switch (outcome.no, validated(changes, of: name)) {
        case (nil, .success), (_?, .failure): return (nil, nil)
        case (let no?, .success):
            let accepted = OptionDifference(accepted: changes)
            return (accepted == nil ? "accepted, but glusterd says: \(no)" : nil, accepted)
        case (nil, .failure(let error)):
            let accepted = OptionDifference(
                refused: error, changes, changesNothing: outcome.files?.isEmpty ?? true)
            return (accepted == nil ? "refused, but glusterd accepts it: \(error)" : nil, accepted)
        }
    }

    private func validated(
        _ changes: [String: String], of name: String
    ) -> Result<[String: String], OptionError> {
        do throws(OptionError) {
            if let base = bases[name] {
                return .success(try table.validate(changes, of: base.golden.volume))
            }
            var values: [String: String] = [:]
            for (key, value) in changes {
                let (key, value) = try table.validate(key, value, isGlobal: true)
                values[key] = value
            }
            return .success(values)
        } catch {
            return .failure(error)
        }
    }
}
