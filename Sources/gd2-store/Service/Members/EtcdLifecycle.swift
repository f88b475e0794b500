import Glibc

/// Controls this node's etcd process.
protocol EtcdControl: Sendable {
    var runs: Bool { get }
    /// The role that the running etcd was started with. Nil if etcd is not running, or was started
    /// by an older version that did not record it.
    var runningRole: RoleFile? { get }
    /// Stops etcd and waits for it to exit. Its unit restarts it with the current role file.
    func end() async
}

extension EtcdControl {
    /// Path of the file with the CAs that may sign other members' certificates.
    var runningTrustFile: String? {
        runningRole?.arguments.lazy
            .filter { $0.hasPrefix(EtcdArguments.peerTrustFlag) }.first
            .map { String($0.dropFirst(EtcdArguments.peerTrustFlag.count)) }
    }
}

/// gd2-store and etcd run as the same user, so one can signal the other.
struct EtcdLifecycle: EtcdControl {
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
