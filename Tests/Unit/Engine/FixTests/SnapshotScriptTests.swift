import Testing

@testable import Fixing

/// How the scripts of existing snapshots get a later restore.
struct SnapshotScriptTests {
  private static let values = "#!/bin/sh\ntitle='api'\n\n"

  @Test func anEarlierScriptKeepsItsValues() {
    let earlier = Self.values + "# shellcheck shell=sh disable=SC2015\nrestore() { :; }\n"
    #expect(SnapshotScript.updated(earlier) == Self.values + SnapshotScript.functions)
  }

  @Test(arguments: [
    values + SnapshotScript.functions, values + "# shellcheck shell=sh x\n# revision 99\n",
    values + "echo mine\n", "",
  ])
  func aPresentOrLaterOrForeignScriptStays(script: String) {
    #expect(SnapshotScript.updated(script) == nil)
  }
}
