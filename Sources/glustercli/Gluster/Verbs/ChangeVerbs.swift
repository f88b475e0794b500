import RESTAPI

extension GlusterVerb {
    /// The life of a volume. glusterd refuses what is so already, and scripts look for its words.
    static let changeVerbs = [
        GlusterVerb(
            name: "volume create",
            usage: "<NEW-VOLNAME> [[replica <COUNT> [arbiter <COUNT>]]|[replica 2 thin-arbiter 1]] "
                + "[disperse [<COUNT>]] [disperse-data <COUNT>] [redundancy <COUNT>] "
                + "[transport <tcp>] <NEW-BRICK> <TA-BRICK>... [force]",
            summary: "create a new volume of specified type with mentioned bricks", least: 2,
            title: "volume create"
        ) { words, cluster in
            if (try? await cluster.volume(words[0])) != nil {
                var refusal = Refusal("Volume \(words[0]) already exists")
                refusal.number = 0
                throw refusal
            }
            // glusterd makes the last folder of a path itself.
            try await cluster.runNamingHosts(
                ["volume", "create"] + words + ["--create-brick-dir", "--yes"])
            return try await done(
                "Create", words[0], cluster, ": please start the volume to access data")
        },
        GlusterVerb(
            name: "volume start", usage: "<VOLNAME> [force]",
            summary: "start volume specified by <VOLNAME>",
            least: 1, title: "volume start"
        ) { words, cluster in
            let volume = try await cluster.volume(words[0])
            if volume.state == .started, words.last != "force" {
                throw Refusal("Volume \(volume.name) already started")
            }
            try await cluster.run(["volume", "start"] + words)
            return try await done("Start", words[0], cluster)
        },
        GlusterVerb(
            name: "volume stop", usage: "<VOLNAME> [force]",
            summary: "stop volume specified by <VOLNAME>",
            least: 1, title: "volume stop"
        ) { words, cluster in
            let volume = try await cluster.volume(words[0])
            if volume.state != .started, words.last != "force" {
                throw Refusal("Volume \(volume.name) is not in the started state")
            }
            try await cluster.run(["volume", "stop"] + words)
            return try await done("Stop", words[0], cluster)
        },
        GlusterVerb(
            name: "volume delete", usage: "<VOLNAME>",
            summary: "delete volume specified by <VOLNAME>",
            least: 1, most: 1, title: "volume delete"
        ) { words, cluster in
            let volume = try await cluster.volume(words[0])
            if volume.state == .started {
                throw Refusal(
                    "Volume \(volume.name) has been started.Volume needs to be stopped before "
                        + "deletion.")
            }
            try await cluster.run(["volume", "delete", words[0]])
            return reply("Delete", volume)
        },
    ]

    private static func done(
        _ verb: String, _ name: String, _ cluster: GlusterCluster, _ more: String = ""
    ) async throws -> Reply { reply(verb, try await cluster.volume(name), more) }

    private static func reply(_ verb: String, _ volume: VolumeInfo, _ more: String = "") -> Reply {
        Reply(
            text: "volume \(verb.lowercased()): \(volume.name): success\(more)\n",
            xml: [
                XML(
                    "vol\(verb)",
                    [XML("volume", [XML("name", volume.name), XML("id", volume.id)])])
            ])
    }
}
