import ArgumentParser
import RESTAPI

struct JobCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "job", abstract: "Manage jobs.",
        discussion: """
            Example:
              id=$(glustercli volume create gv0 h1:/b1 h2:/b1 --async)
              glustercli job wait $id
            Creating, deleting, starting or stopping a volume and replacing a brick run as jobs. \
            A job continues if glustercli exits or a node fails.
            """,
        subcommands: [JobList.self, JobShow.self, JobWait.self, JobCancel.self])

    static func object(_ job: JobInfo) -> String {
        job.object.split(separator: "/").joined(separator: " ")
    }

    static func text(_ job: JobInfo) -> String {
        var lines = [
            "Job: \(job.id)", "Operation: \(job.operation)", "Object: \(object(job))",
            "State: \(job.state.rawValue)", "Progress: \(job.progress.text)",
            "Requested by: \(job.by)", "Node: \(job.peer)", "Started: \(job.started)",
        ]
        lines += (job.progress.missing ?? []).map { "Missing: \($0)" }
        if let ended = job.ended { lines.append("Ended: \(ended)") }
        if let result = job.result { lines.append("Result: \(result)") }
        if let error = job.error { lines.append("Error: \(error.message) (\(error.code))") }
        return lines.map { $0 + "\n" }.joined()
    }
}
