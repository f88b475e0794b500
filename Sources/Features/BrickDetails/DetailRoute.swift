import BrickDetailsAPI
import Feature
import GD2Error
import GlusterModel

enum DetailRoute {
    static let route = FeatureRoute.get(
        "BrickDetails", "/v1/volumes/{volume}/status/{part}"
    ) { call, core in
        let volume = try await core.startedVolume(call.volume)
        let word = call.parameters["part"] ?? ""
        guard let part = Part(rawValue: word.lowercased()) else {
            let known = Part.allCases.map(\.rawValue).joined(separator: ", ")
            throw GD2Error(.invalid, "a brick has no \"\(word)\" to show: use \(known)")
        }
        let answers = await core.query(
            DetailQuestion.ask, DetailWish(volume: volume.id, part: part),
            on: Set(volume.topology.bricks.map(\.peer)))
        return volume.topology.bricks.map { brick in
            var detail = BrickDetail(name: "")
            switch answers[brick.peer] {
            case .success(let found):
                if let answer = found[brick.index] {
                    detail = answer
                } else {
                    detail.message = "its node does not know the brick yet: try again"
                }
            case .failure(let error): detail.message = error.message
            case nil: detail.message = "its node did not answer"
            }
            detail.name = core.place(of: brick)
            return detail
        }
    }
}
