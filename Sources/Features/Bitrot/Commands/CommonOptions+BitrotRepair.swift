import CLIClient
import FeatureAPI
import Formats
import GD2Error
import RESTAPI

extension CommonOptions {
    /// Repeats the repair request until all corrupted files have been handled.
    func repairCorrupted(in volume: String, _ options: ChangeOptions) async throws {
        if options.dryRun {
            return try await plan(API.bitrotRepair(volume, body: BitrotRepairReq()))
        }
        var (total, round) = (BitrotRepairInfo(), 0)
        repeat {
            let request = try API.bitrotRepair(volume, body: BitrotRepairReq(after: total.next))
            let info = try await change(request, step: round == 0 ? nil : "part \(round)").value
            total.files += info.files
            let known = Set(total.missing.map(\.name))
            total.missing += info.missing.filter { !known.contains($0.name) }
            total.next = info.next
            round += 1
            if round == 1, info.next != nil { writeError("verifying and repairing files") }
        } while total.next != nil
        let repaired = total.files.filter { $0.problem == nil }
        try render(total, as: output, names: repaired.map(\.name)) { total.text }
        if let failure = total.failure { throw failure }
    }
}

extension BitrotRepairInfo {
    var text: String {
        let lines = files.map { file in
            file.problem.map { "\(file.name): not repaired: \($0)\n" }
                ?? "\(file.name): corrupted copy moved aside; healing from the other bricks\n"
        }
        return lines.isEmpty && missing.isEmpty ? "no corrupted files\n" : lines.joined()
    }

    /// Nil if no corrupted file remains.
    var failure: GD2Error? {
        let count = files.count { $0.problem != nil }
        if count > 0 {
            return GD2Error(.conflict, "cannot repair \(count.counted("corrupted file"))")
        }
        return missing.first.map {
            GD2Error(.unavailable, "cannot list the corrupted files on \($0.name): \($0.message)")
        }
    }
}
