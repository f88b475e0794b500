import Testing
import XCTest

// Without this file SwiftPM writes one like it, and needs an index of all modules to find that
// there are no tests for XCTest (docs/decisions/debug-builds.md).
if CommandLine.arguments.contains("swift-testing") { await __swiftPMEntryPoint() as Never }
XCTMain([])
