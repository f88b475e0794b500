extension UInt64 {
    package func dividedRoundingUp(by divisor: UInt64) -> UInt64 {
        self / divisor + (self % divisor == 0 ? 0 : 1)
    }

    package var roundedUpToMiB: UInt64 { dividedRoundingUp(by: 1 << 20) << 20 }
}
