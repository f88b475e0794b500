/// The output of `gluster help`.
enum GlusterHelp {
    static let usage = """
        Usage: gluster [options] <help> <peer> <pool> <volume>
        Options:
        --help                 Shows the help information
        --version              Shows the version
        --mode=script          Disables confirmation prompts
        --xml                  Prints the output as XML
        --timeout=<SECONDS>    Sets how long to wait for a response

        """

    static var text: String { usage + "Commands:\n" + lines(GlusterVerb.all) }

    /// Returns the text for `help` or `NOUN help`, or nil for any other command.
    static func answer(to arguments: [String]) -> String? {
        guard arguments.last == "help", arguments.count <= 2 else { return nil }
        let verbs = GlusterVerb.all.filter { arguments.count == 1 || $0.noun == arguments[0] }
        return verbs.isEmpty ? nil : arguments.count == 1 ? text : lines(verbs)
    }

    private static func lines(_ verbs: [GlusterVerb]) -> String {
        verbs.map { "\($0.name) \($0.usage) - \($0.summary)\n" }.joined()
    }

    /// glusterd verbs that gd2 does not implement, and what to use instead.
    private static let advice = [
        "volume sync": "gd2 nodes sync with the store automatically; see glustercli doctor",
        "volume log": "rotate the logs in /var/log/glusterfs with logrotate",
        "global": "see glustercli --help",
        "nfs-ganesha": "not supported; see the NFS-Ganesha manual to set it up",
        "system::":
            "gd2 supports only getwd, uuid get, execute gsec_create, mount and umount; for keys, "
            + "see glustercli geo-replication key",
    ]

    static func missing(_ arguments: [String]) -> String? {
        let command = arguments.joined(separator: " ")
        return advice.first { command == $0.key || command.hasPrefix($0.key + " ") }.map {
            "gluster \($0.key): \($0.value)"
        }
    }
}
