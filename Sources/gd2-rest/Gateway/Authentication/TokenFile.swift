import Glibc
import HostSystem
import Logging
import RESTControl
import ServiceLifecycle
import StoreAPI
import StoreMirror

/// Writes the token signing secret to `auth` in the state directory, where GD2's clients expect it.
/// Only root and the admin group can read the file.
struct TokenFile: Service {
    let path: String
    let adminGroup: String
    let mirror: StoreMirror
    let log: Logger

    func run() async throws {
        await cancelWhenGracefulShutdown {
            var written: [UInt8]?
            for await view in mirror.changes() {
                guard let key = view.identity?.keys.restTokenSecret,
                    let secret = view.values[key]?.value, secret != written
                else { continue }
                written = secret
                do { try write(secret) } catch {
                    log.warning("failed to write the token secret", metadata: ["error": "\(error)"])
                }
            }
        }
    }

    private func write(_ secret: [UInt8]) throws {
        try DurableFile.replace(path, with: secret) { descriptor in
            // If the group does not exist or `fchown` fails, only the owner can read the file.
            if let group = UserDatabase.group(named: adminGroup),
                fchown(descriptor, .max, group.id) == 0
            {
                fchmod(descriptor, 0o640)
            }
        }
    }
}
