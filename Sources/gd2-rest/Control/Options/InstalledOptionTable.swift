import Daemon
import FoundationEssentials
import GlusterModel
import Logging
import ServiceLifecycle
import Synchronization
import VolumeOptions
import XlatorTables

/// The active option table. It comes from the installed xlators once they have been read. Until
/// then, or if GlusterFS is not installed, the built-in table is used.
final class InstalledOptionTable: Service {
    let owned: OwnedOptions
    private let table: Mutex<OptionTable>
    private let unread = Mutex<[String]>([])
    private let directory: String
    private let cache: TableCache
    private let helper: TableHelper
    private let log: Logger

    /// If `directory` is empty, the directory of the installed GlusterFS is used.
    init(
        directory: String, cache: TableCache,
        helper: TableHelper = TableHelper(program: OwnProgram.path),
        owned: OwnedOptions = OwnedOptions([]), log: Logger
    ) {
        self.owned = owned
        table = Mutex(OptionTable.standard.owning(owned.keywords))
        self.directory = directory
        self.cache = cache
        self.helper = helper
        self.log = log
    }

    var current: OptionTable { table.withLock { $0 } }
    /// The installed xlators whose options could not be read.
    var unreadXlators: [String] { unread.withLock { $0 } }

    func run() async {
        await cancelWhenGracefulShutdown {
            var tried: (stamp: XlatorDirectory.Stamp?, times: Int) = (nil, 0)
            while !Task.isCancelled {
                let directory = self.found()
                let stamp = directory?.stamp()
                if stamp != tried.stamp { tried = (stamp, 0) }
                if tried.times < XlatorTables.Limits.tries {
                    let isDone = await self.read(directory, stamp)
                    tried.times = isDone ? XlatorTables.Limits.tries : tried.times + 1
                }
                try? await Task.sleep(for: XlatorTables.Limits.checkEvery)
            }
        }
    }

    private func found() -> XlatorDirectory? {
        directory.isEmpty ? .installed() : XlatorDirectory(path: directory)
    }

    /// Returns true if no retry is needed until the files change.
    private func read(_ directory: XlatorDirectory?, _ stamp: XlatorDirectory.Stamp?) async -> Bool
    {
        guard let directory, let stamp else {
            table.withLock { $0 = .standard.owning(owned.keywords) }
            log.info("using the built-in option table", metadata: ["reason": "no xlators found"])
            return true
        }
        do {
            if let table = try cache.load(for: stamp) {
                use(table, stamp, from: "cache")
                return true
            }
        } catch {
            log.warning(
                "failed to load the option table cache",
                metadata: ["file": "\(cache.path)", "error": "\(error)"])
        }
        do {
            let table = try await helper.table(of: directory)
            for failure in table.failures {
                log.warning(
                    "failed to read xlator options",
                    metadata: ["xlator": "\(failure.xlator)", "error": "\(failure.error)"])
            }
            use(table, stamp, from: "xlators")
            // Do not cache an incomplete table, because the next attempt may succeed.
            if table.failures.isEmpty { try cache.save(table, for: stamp) }
            return table.failures.isEmpty
        } catch is CancellationError {
            return false
        } catch {
            log.warning(
                "failed to load the xlator option tables",
                metadata: ["directory": "\(directory.path)", "error": "\(error)"])
            return false
        }
    }

    private func use(_ installed: XlatorTable, _ stamp: XlatorDirectory.Stamp, from source: String)
    {
        var merged = OptionTable.standard.merging(installed.options).owning(owned.keywords)
        merged.release = XlatorDirectory(path: stamp.directory).release
        table.withLock { [merged] in $0 = merged }
        unread.withLock { $0 = installed.failures.map(\.xlator) }
        log.info(
            "using the option table of the installed xlators",
            metadata: [
                "version": "\(stamp.version)", "source": "\(source)",
                "xlators": "\(installed.xlators.count)",
            ])
    }
}
