@testable import Analysis
@testable import Intake
import Testing

/// Answers of the engine are known under any name.
struct EvidenceKindTests {
  private func kind(_ text: String, _ name: String = "saved.txt") -> EvidenceKind {
    EvidenceKind(path: name, head: Array(text.utf8), isNamed: true)
  }

  @Test(arguments: [
    "2026-11-22T20:22:58.5Z container die abc (exitCode=3, image=bb:2, name=e1)\n",
    """
    2026-12-18 21:04:09.2 +0000 UTC image pull  bb:1
    2026-12-18 21:04:09.7 +0000 UTC container create f37f (image=localhost/bb:1, name=t1)

    """,
    "{\n  \"Type\": \"container\",\n  \"Action\": \"die\",\n  \"Actor\": {}\n}\n",
    #"[{"Name":"a","Status":"died","Type":"container"}]"#,
  ])
  func eventsAsTextAreEvents(text: String) {
    #expect(kind(text) == .events)
  }

  @Test(arguments: [("#!/bin/sh\necho error\n", false), ("starting\nerror\n", true)])
  func aScriptWithoutAnEndingIsNoLog(text: String, isLog: Bool) {
    let kind = EvidenceKind(path: "bin/entrypoint", head: Array(text.utf8), isNamed: false)
    #expect(kind.isLog == isLog)
  }

  @Test func aLogThatSpeaksOfContainersIsALog() {
    #expect(kind("2026-11-22T20:22:58.5Z starting container e1 (attempt 1)\n") == .log)
    #expect(kind("2026-11-22T20:22:58.5Z the container die is cast\n") == .log)
  }

  @Test func aByteOrderMarkHidesNoComposeFile() {
    #expect(kind("\u{FEFF}services:\n  db: {image: x}\n", "compose.yaml") == .composeFile)
  }

  @Test func aContainerWithManyLabelsIsListed() {
    let labels = String(repeating: "a.long.label=with a value,", count: 200)
    let line = #"{"Command":"x","ID":"1","Labels":"\#(labels)","Names":"shop-db-1"}"#
    #expect(kind(line, "ps.jsonl") == .containerList)
  }
}
