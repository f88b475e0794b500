import Feature
import FeatureModel
import Formats
import GD2Error
import Glibc
import GlusterModel
import HostSystem
import Processes
import Transaction

/// Creates or removes an image file. Each image has an xattr with the volume ID, so that neither a
/// user's file of the same name nor an image inherited by a clone is ever modified.
struct ImageFile: Sendable, Codable {
    var volume: VolumeID
    var image: BlockImage
    var goal: Goal

    enum Goal: String, Sendable, Codable {
        case present, absent
        /// Removes only an unfinished image. A finished one may be older than the request.
        case noDraft
    }

    static let mark = "user.gd2.block-volume"
    /// Slightly less than the 30-second limit of a step.
    private static let timeout = Duration.seconds(28)
    private static let query = MountCall<ImageFile, Bool>("block-volumes.file")

    static let work = MountedWork(query) { file, directory throws(GD2Error) in
        try file.settle(in: directory)
        return true
    }

    func settle(on node: any NodeTools) async throws(GD2Error) {
        var mount = BlockHandlers.mount(of: try await node.knownVolume(volume))
        mount.timeout = Self.timeout
        _ = try await node.run(Self.query, self, on: mount)
    }

    /// `directory` is the root of the volume.
    func settle(in directory: String) throws(GD2Error) {
        let (path, draft) = ("\(directory)/\(image.name)", "\(directory)/.gd2-new-\(image.name)")
        try remove(draft)
        let isForeign = try isForeign(path)
        guard goal == .present else { return isForeign || goal == .noDraft ? () : try remove(path) }
        guard !isForeign else {
            throw GD2Error(
                .conflict,
                "the GlusterFS volume that stores the images already has a file named "
                    + "\(image.name); choose a different name"
            )
        }
        guard try !isReusable(path) else { return }
        let file = open(draft, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0o600)
        guard file >= 0 else { throw failure() }
        defer { close(file) }
        guard Xattrs(descriptor: file).set(Self.mark, to: Array("\(volume)".utf8)),
            ftruncate(file, off_t(clamping: image.bytes)) == 0
        else { throw failure() }
        if let command = image.format.command { try Self.run(command + [draft], beside: directory) }
        guard fsync(file) == 0, rename(draft, path) == 0 else { throw failure() }
    }

    /// The store has no record of an image that was created after its last snapshot, so an existing
    /// image may hold data. Returns false if there is none, and throws if it differs from the
    /// request.
    private func isReusable(_ path: String) throws(GD2Error) -> Bool {
        let file = open(path, O_RDONLY | O_NOFOLLOW | O_CLOEXEC)
        if file < 0, errno == ENOENT { return false }
        guard file >= 0 else { throw failure() }
        defer { close(file) }
        var (status, start) = (stat(), [UInt8](repeating: 0, count: 2_048))
        guard fstat(file, &status) == 0, read(file, &start, start.count) >= 0 else {
            throw failure()
        }
        let found = BlockImage.Format(startingWith: start)
        guard status.st_size == image.bytes, [.raw, found].contains(image.format) else {
            throw GD2Error(
                .conflict,
                "cannot create block volume \(image.name): an image file with that name exists "
                    + "and may contain data; to reuse the file, run the command again with "
                    + "--size \(status.st_size) --type \(found.rawValue)")
        }
        return true
    }

    private func isForeign(_ path: String) throws(GD2Error) -> Bool {
        let owner = Xattrs(path, followsLinks: false).read(Self.mark, atMost: 64)
        if let owner { return !owner.elementsEqual("\(volume)".utf8) }
        guard errno == ENOENT || errno == ENODATA else { throw failure() }
        return errno == ENODATA
    }

    private func remove(_ path: String) throws(GD2Error) {
        guard unlink(path) == 0 || errno == ENOENT else { throw failure() }
    }

    private func failure() -> GD2Error {
        GD2Error(
            .unavailable,
            "cannot access image file \(image.name): \(String(cString: strerror(errno)))")
    }

    /// Only this thread can see the mount.
    private static func run(_ command: [String], beside mount: String) throws(GD2Error) {
        let outcome: (status: Int, output: String, errors: String)?
        do throws(ProcessError) {
            let program = try CapturedProgram(command, deadline: timeout, prefix: mount + ".mkfs")
            defer { program.removeFiles() }
            try program.runFromThisThread()
            outcome = program.outcome()
        } catch { throw GD2Error(.unavailable, "cannot start \(command[0]): \(error)") }
        guard outcome?.status != 0 else { return }
        let cause = outcome?.errors.nonEmptyLines.first ?? "timed out or killed"
        throw GD2Error(
            .unavailable,
            "\(command[0]) failed (\(cause)); check that the volume has free space and quorum")
    }
}

extension ImageFile {
    init(_ step: Step, goal: Goal) throws(GD2Error) {
        self.init(
            volume: step.arguments.volume, image: try step.input(as: BlockImage.self), goal: goal)
    }
}
