import Testing
import XCTest

// With this file, SwiftPM skips its search for XCTest cases, which needs an index of all modules
// (docs/internals/build.md).
if CommandLine.arguments.contains("swift-testing") { await __swiftPMEntryPoint() as Never }
XCTMain([])
