import Diagnosis
import Findings
import Testing

@testable import CauseSources
@testable import Interpretation

/// An error says which version of an image is needed.
struct ImageVersionsTests {
  private func candidate(_ error: String) -> Candidate? {
    var stack = SourceStack("app: {image: 'wiki:3.1'}", "store: {image: 'vault:1.9.0'}")
    stack.fail("app", error)
    return stack.candidates { ImageVersions(stack: $0) }.first
  }

  @Test(arguments: [
    (
      "the data has version 3.2.0, and this is version 3.1.4", "app",
      "Raise image: to version 3.2.0"
    ),
    (
      "the data has version 1.0.2, and this is version 3.1.4", "app",
      "Set image: back to version 1.0.2"
    ),
    (
      "Vault version 1.9.0 is not supported. Use 1.23.7 or higher.", "store",
      "Raise image: to version 1.23.7"
    ),
  ])
  func twoVersionsGiveTheWayWithAWarningAndNoCommand(error: String, service: String, fix: String)
    throws
  {
    let found = try #require(candidate(error))
    #expect(found.cause.service == service && found.cause.imageNote != nil)
    #expect(found.remedy?.title.hasPrefix(fix) == true)
    #expect(found.remedy?.danger != nil && found.remedy?.steps.compactMap(\.command) == [])
  }

  @Test(arguments: [
    "a new version is out: 3.1.4 -> 3.2.0", "the database took 3.2 s, more than 1.5 s",
  ])
  func otherNumbersAreNoDemand(error: String) { #expect(candidate(error) == nil) }

  @Test func theVersionOfALibraryIsNoTag() throws {
    #expect(
      try #require(candidate("client version 1.24 is too old. Minimum is 1.44")).cause.imageNote
        == nil)
  }

  @Test(arguments: [
    ("image: wiki", true), ("build: .", false), ("image: node, volumes: ['.:/app']", false),
  ])
  func onlyThePublishersCodeIsAFaultOfTheImage(settings: String, isMarked: Bool) {
    var stack = SourceStack("app: {\(settings)}")
    stack.fail("app", "TypeError: x is not a function")
    stack.trace = StackTrace(
      error: "TypeError: x", frames: [StackFrame("at f (/app/a.js:2:6)")].compactMap { $0 })
    #expect(stack.causes { ImageVersions(stack: $0) }.isEmpty != isMarked)
  }
}
