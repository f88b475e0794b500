import Foundation
import GD2Client
import RESTAPI

let token = ProcessInfo.processInfo.environment["GD2_TOKEN"] ?? ""
let client = try APIClient(endpoint: CommandLine.arguments[1], credentials: .token(token))
for volume in try await client.get(API.volumeList()) {
    print(volume.name, volume.state.rawValue)
}
