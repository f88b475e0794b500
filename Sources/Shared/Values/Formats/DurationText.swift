extension Int64 {
    /// This number of seconds in its two largest units, such as `2 h 5 min`.
    public var durationText: String {
        switch self {
        case ..<60: "\(self) s"
        case ..<3_600: "\(self / 60) min" + (self % 60 == 0 ? "" : " \(self % 60) s")
        case ..<86_400:
            "\(self / 3_600) h" + (self % 3_600 < 60 ? "" : " \(self % 3_600 / 60) min")
        default:
            "\(self / 86_400) d" + (self % 86_400 < 3_600 ? "" : " \(self % 86_400 / 3_600) h")
        }
    }
}
