import Glibc

/// This node's etcd as a process.
protocol EtcdControl: Sendable {
    var runs: Bool { get }
    /// What the running etcd was started with; nil when none runs, or when a version started it
    /// that did not write this down.
    var runningRole: RoleFile? { get }
    /// Stops it and returns when it has ended. Its unit starts it again with what the role file
    /// says then.
    func end() async
}

extension EtcdControl {
    /// Path of the file with the authorities that may sign other members' certificates.
    var runningTrustFile: String? {
        runningRole?.arguments.lazy
            .filter { $0.hasPrefix(EtcdArguments.peerTrustFlag) }.first
            .map { String($0.dropFirst(EtcdArguments.peerTrustFlag.count)) }
    }
}

/// gd2-store and etcd run as the same user, so one can signal the other.
struct EtcdLife: EtcdControl {
    let stateDirectory: String

    private var pid: Int32? { EtcdRunner.runningPid(stateDirectory: stateDirectory) }

    var runs: Bool { pid != nil }
    var runningRole: RoleFile? { EtcdRunner.runningRole(stateDirectory: stateDirectory) }

    func end() async {
        guard let pid else { return }
        kill(pid, SIGTERM)
        for poll in 0..<Limits.etcdEndPolls {
            guard self.pid == pid else { return }
            if poll == Limits.etcdEndPolls / 2 { kill(pid, SIGKILL) }
            try? await Task.sleep(for: .milliseconds(Limits.etcdEndPollMs))
        }
    }
}
