import Testing
import XCTest

// With this file, SwiftPM skips its search for XCTest cases, which needs an index of all modules
// (docs/decisions/debug-builds.md).
if CommandLine.arguments.contains("swift-testing") { await __swiftPMEntryPoint() as Never }
XCTMain([])
