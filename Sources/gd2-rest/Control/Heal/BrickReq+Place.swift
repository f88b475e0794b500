import RESTAPI

extension BrickReq {
    /// Parses `HOST:/PATH` in a query parameter.
    init(place: Substring) {
        let colon = place.firstRange(of: ":/")?.lowerBound ?? place.endIndex
        self.init(
            peerid: place[..<colon].filter { !"[]".contains($0) },
            path: String(place[colon...].dropFirst()))
    }
}
