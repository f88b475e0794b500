import GlusterModel

/// One brick of a shared process. The supervisor treats it as a separate process.
struct SharedBrick: AttachedProcess {
    let path: BrickPath
    let pid: Int32
    let process: SharedProcess
    let ends: AsyncStream<String>

    func send(_ signal: ProcessSignal) {
        switch signal {
        // Detach only this brick, so that a slow brick does not take the other bricks down.
        case .terminate, .kill: process.remove(path)
        case .reload, .dump: process.send(signal)
        }
    }

    func waitForExit() async -> String? {
        for await how in ends { return how }
        return nil
    }
}
