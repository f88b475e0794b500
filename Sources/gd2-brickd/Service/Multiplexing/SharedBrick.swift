import GlusterModel

/// One brick of a shared process. To the supervisor it is a process of its own.
struct SharedBrick: AttachedProcess {
    let path: BrickPath
    let pid: Int32
    let process: SharedProcess
    let ends: AsyncStream<String>

    func send(_ signal: ProcessSignal) {
        switch signal {
        // The other bricks must not suffer for one that is slow.
        case .terminate, .kill: process.remove(path)
        case .reload, .dump: process.send(signal)
        }
    }

    func waitForExit() async -> String? {
        for await how in ends { return how }
        return nil
    }
}
