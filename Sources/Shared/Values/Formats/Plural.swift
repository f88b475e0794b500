extension BinaryInteger {
    /// Returns the number followed by the matching form: "1 brick", "2 bricks", "2 entries are".
    /// The default plural adds "s".
    public func counted(_ singular: String, _ plural: String? = nil) -> String {
        "\(self) \(self == 1 ? singular : plural ?? singular + "s")"
    }
}
