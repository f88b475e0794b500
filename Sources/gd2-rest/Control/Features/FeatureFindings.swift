import Feature
import GD2Error
import GlusterModel
import RESTAPI
import StoreMirror

/// Collects the findings about volumes, from their bricks and from all features.
struct FeatureFindings: Sendable {
    let features: [ControlPart]
    let core: FeatureCore

    struct Found: Sendable {
        var checks = 0
        var findings: [FeatureFinding] = []
        var volumes: [SurveyedVolume] = []
        var gaps = CheckGaps()

        /// The ID of the finding that explains why each of these bricks is offline.
        var failedBricks: [BrickID: String] {
            Dictionary(
                findings.flatMap { finding in finding.bricks.map { ($0, FindingInfo(finding).id) } }
            ) { first, _ in first }
        }
    }

    private struct Outcome: Sendable {
        let check: HealthCheck
        let result: Result<[FeatureFinding], GD2Error>
    }

    /// Runs all checks concurrently. Queries wait longer than other reads, because a problem on a
    /// slow node would otherwise go unreported. They do not wait for unreachable nodes.
    func all() async -> Found {
        var core = core
        core.callTimeout = max(core.nodes.local.patient.waits.read, Limits.healthWait)
        core.listedVolumes = try? await core.volumes()
        let readCore = core
        async let ofBricks = Self.examineBricks(readCore)
        let checks: [HealthCheck] = features.flatMap { $0.checks }
        let outcomes: [Outcome] = await checks.gather { [await Self.run($0, readCore)] }
        var found = Found()
        for outcome in outcomes {
            found.gaps.record(outcome.result, of: outcome.check)
            guard case .success(let findings) = outcome.result else { continue }
            found.checks += 1
            found.findings += findings.filter { $0.isReported }
        }
        let bricks = await ofBricks
        found.volumes = bricks.volumes
        found.checks += bricks.checks
        found.findings = (found.findings + bricks.findings).sorted {
            ($0.code, $0.volume) < ($1.code, $1.volume)
        }
        return found
    }

    private static func run(_ check: HealthCheck, _ core: FeatureCore) async -> Outcome {
        do throws(GD2Error) {
            let findings = try await check.examine(core)
            return Outcome(check: check, result: .success(findings))
        } catch {
            return Outcome(check: check, result: .failure(error))
        }
    }

    private static func examineBricks(_ core: FeatureCore) async -> Found {
        let state = core.cluster.reader.current
        let survey = BrickSurvey(nodes: core.nodes, state: state, timeout: core.callTimeout)
        let volumes = await survey.run(on: Array(state.volumes.values))
        let started = volumes.filter { !$0.bricks.isEmpty && $0.volume.head.snapshot == nil }
        let heals = await HealHealth.findings(of: started, core)
        let space = await started.gather {
            SpaceHealth.findings(of: await SpaceHealth.addingRebalance(to: $0, core))
        }
        return Found(
            checks: 2 * started.count, findings: heals + space,
            volumes: volumes)
    }
}

extension DoctorInfo {
    /// Keeps errors before warnings and, within each severity, core findings before feature
    /// findings.
    mutating func add(_ found: FeatureFindings.Found) {
        checks += found.checks
        add(findings: found.findings.map(FindingInfo.init))
    }

    mutating func add(findings more: [FindingInfo]) {
        let all = findings + more
        let error = Finding.Severity.error.rawValue
        findings = all.filter { $0.severity == error } + all.filter { $0.severity != error }
    }
}

extension FindingInfo {
    init(_ finding: FeatureFinding) {
        let severity: Finding.Severity = finding.isError ? .error : .warning
        self.init(
            code: finding.code, severity: severity.rawValue,
            kind: finding.isClusterWide ? "cluster" : "volume",
            name: finding.isClusterWide ? nil : finding.volume.description, why: finding.why,
            next: finding.next,
            command: finding.command)
        node = finding.node
        fix = finding.fix
    }
}
