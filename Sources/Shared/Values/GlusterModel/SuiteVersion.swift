/// The gd2 version, which every program prints for `--version`.
public let suiteVersion = "1.0.0"

/// 2026-09-01, in seconds since 1970. It predates gd2, so a clock that is set earlier is wrong.
public let earliestValidTime: Int64 = 1_788_220_800
