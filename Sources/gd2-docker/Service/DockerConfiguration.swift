import Claims
import Daemon

/// The settings of gd2-docker.
package struct DockerConfiguration: DaemonConfiguration {
    package var socket = "/run/docker/plugins/gd2.sock"
    var stateDirectory = "/var/lib/gd2-docker"
    var mountDirectory = "/run/gd2-docker"
    var logDirectory = "/var/log/glusterfs"
    var mountWaitSeconds = 20
    var strictLookups = false
    var defaultOptions: [String: String] = [:]
    var servers: [String] = []
    var endpoints = [RESTVolumes.localEndpoint]
    var tokenFile = ""
    var caFile = ""
    var volumePrefix = "docker-"

    package static let meanings = RESTVolumes.meanings.merging([
        "socket": "Path of the plugin's socket, used if systemd does not provide one.",
        "state-directory": "Directory in which the plugin keeps track of this host's volumes.",
        "mount-directory": "Directory for mount points. It must be on a file system that is "
            + "cleared at boot, such as /run.",
        "log-directory": "Directory for the logs of GlusterFS clients.",
        "mount-wait-seconds":
            "Seconds (0 to 60) to wait for a volume to become available when mounting it. "
            + "At boot, this wait delays Docker's startup.",
        "strict-lookups":
            "While gd2 is unreachable, treat every new volume name as a gd2 volume, so that "
            + "Docker creates no local volume with that name.",
        "default-options":
            "Table of default options for new volumes, with the same keys as docker volume "
            + "create -o.",
    ]) { $1 }

    package init() {}

    var api: RESTVolumes { RESTVolumes(endpoints: endpoints, tokenFile: tokenFile, caFile: caFile) }

    package func problems() -> [String] {
        var problems = ClaimOwner.problems(prefix: volumePrefix) + api.problems()
        let paths = [
            "socket": socket, "state-directory": stateDirectory, "mount-directory": mountDirectory,
            "log-directory": logDirectory,
        ]
        problems += paths.filter { !$0.value.hasPrefix("/") }.keys.sorted().map {
            "\($0) must be an absolute path"
        }
        if !(0...60).contains(mountWaitSeconds) {
            problems.append("mount-wait-seconds must be from 0 to 60, got \(mountWaitSeconds)")
        }
        do { _ = try MountSource.servers(servers) } catch { problems.append("\(error)") }
        do { _ = try VolumeSpec([:], defaults: defaultOptions) } catch {
            problems.append("default-options: \(error)")
        }
        return problems
    }
}
