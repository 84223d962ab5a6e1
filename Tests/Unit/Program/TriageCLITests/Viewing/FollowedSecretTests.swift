import Docker
import Foundation
import Live
import Redaction
import TestSupport
import Testing

@testable import Analysis
@testable import Collecting
@testable import Monitoring
@testable import TriageCLI
@testable import Viewing

/// A label in a later line counts in pipes and followed logs too.
struct FollowedSecretTests {
  private static let secret = "Zq7xK2mW9pLt"
  private let start = ContinuousClock.now

  private static func printer(redacts: Bool = true) -> RecordPrinter {
    RecordPrinter(RecordWriter(.raw), redaction: redacts ? RecordRedaction(Redactor()) : nil)
  }

  /// What is shown once some lines have arrived.
  private func shown(
    _ printer: inout RecordPrinter, at seconds: Double, _ lines: [String] = [],
    of service: String = "a"
  ) -> String {
    let records = lines.map { ViewedRecord(service: service, text: Array($0.utf8)) }
    printer.follow(records, at: start + .seconds(seconds)) { service in service == "a" }
    return String(decoding: printer.takeBytes(), as: UTF8.self)
  }

  @Test(arguments: [("password", "<password-1>"), ("order", secret)])
  func `A line waits for the label of a service that is not shown`(label: String, word: String) {
    var printer = Self.printer()
    #expect(shown(&printer, at: 0, ["using \(Self.secret)"]).isEmpty)
    #expect(shown(&printer, at: 1.5, ["\(label)=\(Self.secret)"], of: "b").isEmpty)
    #expect(shown(&printer, at: 2) == "using \(word)\n")
  }

  @Test(arguments: [
    ("2026-01-01T10:00:00.123Z INFO authentication of user 4711 took 12.5ms", true),
    (#"10.0.0.1 - - [05/Jan/2027:15:12:27 +0000] "GET /orders/a7f3k9x2 HTTP/1.1" 200 12"#, true),
    ("done request_id=\(secret)", true), ("tried \(secret).", false),
    ("tried purple-otter-lamp", false), ("tried Tr0ub4dor&3", false),
  ])
  func `Only a line with a possible secret waits long`(line: String, isShown: Bool) {
    var printer = Self.printer()
    _ = shown(&printer, at: 0, [line])
    #expect(shown(&printer, at: 0.3).isEmpty != isShown)
  }

  @Test func `Nothing waits without redaction`() {
    var printer = Self.printer(redacts: false)
    #expect(shown(&printer, at: 0, [Self.secret]) == Self.secret + "\n")
  }

  @Test func `The end shows all lines in their order`() {
    var printer = Self.printer()
    _ = shown(&printer, at: 0, ["using \(Self.secret)"])
    #expect(shown(&printer, at: 1, ["ready"]).isEmpty && shown(&printer, at: 1.9).isEmpty)
    printer.endFollowing()
    #expect(shown(&printer, at: 1.9) == "using \(Self.secret)\nready\n")
  }

  @Test func `A flood is not held whole`() {
    var printer = Self.printer()
    _ = shown(&printer, at: 0, [Self.secret])
    let blanks = String(repeating: " ", count: 9 << 20)
    printer.filter.wantsErrorsOnly = true
    _ = shown(&printer, at: 0, [blanks])
    #expect(printer.heldBytes == 0)
  }

  @Test(arguments: [("password", false), ("order", true)])
  func `A watch holds a finding back`(label: String, isShown: Bool) throws {
    var (options, output) = (WatchOptions(), "")
    (options.readsInput, options.showsObjects) = (true, true)
    let session = WatchSession(
      options, try TriageKnowledge([:], adding: []), source: LiveEvidence(environment: [:]),
      display: ObjectDisplay { text in output += text }, redactor: Redactor())
    let error = "ERROR open /etc/shop: permission denied for \(Self.secret)"
    for line in [error, "INFO \(label)=\(Self.secret)"] {
      Array("\(line)\n".utf8).withUnsafeBytes { bytes in
        session.take(.lines(container: "db", bytes))
      }
      session.take(.runEnded(container: "db"))
      session.conclude()
      session.showHeld(dueAt: start)
    }
    #expect(output.isEmpty)
    session.showHeld(dueAt: .now + LabelWait.long)
    #expect(output.contains("permission denied") && output.contains(Self.secret) == isShown)
  }

  @Test(arguments: ["view - > shown", "view - | cat > shown", "view /dev/stdin > shown"])
  func `A slow pipe that ends is redacted like a file`(command: String) throws {
    let folder = try TemporaryFolder()
    let program = try #require(BuiltProgram.url).path
    try folder.shell(
      """
      { echo 'INFO using \(Self.secret)'; sleep 4; echo 'INFO password=\(Self.secret)'; } \
      | XDG_STATE_HOME="$PWD/state" '\(program)' \(command)
      """)
    let text = try String(contentsOfFile: folder.path + "/shown", encoding: .utf8)
    #expect(text.contains("using <password-1>"))
  }
}
