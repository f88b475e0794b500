/// What `gluster help` says.
enum GlusterHelp {
    static let usage = """
        Usage: gluster [options] <help> <peer> <pool> <volume>
        Options:
        --help                 Shows the help information
        --version              Shows the version
        --mode=script          Asks no questions
        --xml                  Answers in XML
        --timeout=<SECONDS>    How long to wait for an answer

        """

    static var text: String { usage + "Commands:\n" + lines(GlusterVerb.all) }

    /// `help`, or `volume help`.
    static func answer(to words: [String]) -> String? {
        guard words.last == "help", words.count <= 2 else { return nil }
        let verbs = GlusterVerb.all.filter { words.count == 1 || $0.noun == words[0] }
        return verbs.isEmpty ? nil : words.count == 1 ? text : lines(verbs)
    }

    private static func lines(_ verbs: [GlusterVerb]) -> String {
        verbs.map { "\($0.name) \($0.usage) - \($0.summary)\n" }.joined()
    }

    /// Verbs of glusterd that gd2 has no feature for, and the way to do it.
    private static let advice = [
        "volume sync": "nodes of gd2 follow the store by themselves: see glustercli doctor",
        "volume log": "rotate the logs in /var/log/glusterfs with logrotate",
        "global": "see glustercli --help",
        "nfs-ganesha": "NFS-Ganesha is set up without gluster: see its own manual",
        "system::":
            "gd2 has getwd, uuid get, execute gsec_create, mount and umount; for keys, see "
            + "glustercli geo-replication key",
    ]

    static func missing(_ words: [String]) -> String? {
        let asked = words.joined(separator: " ")
        return advice.first { asked == $0.key || asked.hasPrefix($0.key + " ") }.map {
            "gluster \($0.key): \($0.value)"
        }
    }
}
