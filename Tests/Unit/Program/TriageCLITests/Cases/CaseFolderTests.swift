import Foundation
import TestSupport
import Testing

/// Runs the folders of `Tests/Cases`, or those that `LOGTRIAGE_CASE` selects.
struct CaseFolderTests {
  private static func selected() throws -> [CaseFolder] {
    try CaseFolder.all(
      in: Repository.root.appending(path: "Tests/Cases"),
      selecting: ProcessInfo.processInfo.environment["LOGTRIAGE_CASE"] ?? "")
  }

  @Test(arguments: try selected())
  func theClaimHolds(folder: CaseFolder) {
    for failure in folder.failures() { Issue.record("\(failure)") }
  }
}
