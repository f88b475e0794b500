/// The output of a successful `gluster` command, as text and as XML.
struct Reply {
    var text: String
    /// What follows `opRet`, `opErrno` and `opErrstr`.
    var xml: [XML]
    /// `opErrstr`, which some verbs set even on success.
    var message = ""
    /// `opErrno`, which some verbs set even on success.
    var number = 0
    /// Whether `xml` comes before `opRet`, as in `heal info`.
    var isXMLFirst = false

    func xmlText(_ result: Int = 0) -> String {
        let outcome = [
            XML("opRet", result), XML("opErrno", number), XML("opErrstr", message),
        ]
        return XML.document(isXMLFirst ? xml + outcome : outcome + xml)
    }
}

/// Arguments that glusterd's CLI rejects without contacting glusterd. The message and the verb's
/// usage go to standard error, and the exit status is 1, also under `--xml`.
struct SyntaxRefusal: Error {
    var message: String?

    init(_ message: String? = nil) { self.message = message }
}

/// A command that does not exist. glusterd's CLI reports it on standard output.
struct UnknownCommand: Error {
    var text: String
}

/// The output of a failed `gluster` command.
struct Refusal: Error {
    /// The message in XML output.
    var message: String
    /// The line for standard error, which may add context to the message.
    var line: String
    var xml: [XML] = []
    var number = Self.failed
    /// The exit status. Under `--xml`, the usual status of 1 becomes 0.
    var status: Int32 = 1

    /// EG_INTRNL and EG_NOVOL of GlusterFS's libglusterfs/src/glusterfs/glusterfs-errno.h.
    static let failed = 30_800
    static let noVolume = 30_806

    init(_ message: String, line: String? = nil) {
        self.message = message
        self.line = line ?? message
    }
}
