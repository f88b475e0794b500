import EventLoops
import GlusterModel
import RESTAPI
import StoreMirror

/// `GET /v1/health/volumes`. It is cheaper than doctor, because it takes the features' findings
/// from the event log.
struct VolumeHealthRoute: Sendable {
    let cluster: ClusterAccess
    let nodes: NodeBricks
    let events: EventLog

    var listed: [RouteHandler] {
        [
            .read(API.volumeHealth) { call in
                let state = try cluster.current()
                let volumes = state.volumes.values.filter {
                    $0.head.snapshot == nil && call.caller.grant.covers("\($0.name)")
                        && [nil, "\($0.name)"].contains(call.query["volume"])
                }
                let survey = BrickSurvey(
                    nodes: nodes, state: state, timeout: nodes.local.patient.waits.read)
                let problems = Dictionary(grouping: events.announcedHealth.problems.values) {
                    $0["volume.name"] ?? ""
                }
                let now = ServiceClock.system.unixMs() / 1_000
                return await survey.run(on: volumes).map { surveyed in
                    let codes = problems["\(surveyed.volume.name)"]?.compactMap { $0["code"] }
                    return surveyed.info(codes: Set(codes ?? []), now: now)
                }
            }
        ]
    }
}
