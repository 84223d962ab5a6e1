import Analysis
import Foundation
import Intake
import Redaction
import TestSupport
import Testing

@testable import ReportModel
@testable import TriageCLI

/// Walks every field of real reports, so that a new one cannot be published without a decision.
struct ReportFieldTests {
  /// Marks each text that passes through the redaction.
  private final class Marking: ReportRedaction {
    static let mark = "\u{2713}"

    override func hidden(_ text: String, named name: String?) -> String { Self.mark + text }
  }

  /// The fields of a value and of all that it holds, named `Type.field`.
  private struct Fields {
    var unmarked: Set<String> = []
    var filled: Set<String> = []
    var empty: Set<String> = []

    mutating func add(_ value: Any, in field: String = "") {
      if let text = value as? String {
        filled.insert(field)
        if !text.isEmpty, !text.contains(Marking.mark) { unmarked.insert(field) }
        return
      }
      let mirror = Mirror(reflecting: value)
      let type = String(describing: mirror.subjectType)
      let isRecord = mirror.displayStyle == .struct && !type.hasPrefix("Indirect<")
      if isRecord { filled.insert(field) }
      if mirror.children.isEmpty {
        let isContainer = [.optional, .collection, .dictionary, .set].contains(mirror.displayStyle)
        if isContainer { empty.insert(field) } else { filled.insert(field) }
      }
      for (label, child) in mirror.children {
        let name = (label ?? "").trimmingPrefix("_")
        add(child, in: isRecord ? "\(type).\(name)" : field)
      }
    }
  }

  private static let inputs = [
    "samples/postgres-wrong-password", "samples/quorum-lost", "samples/broken-build",
    "samples/connection-leak", "samples/three-outages",
    "Tests/Cases/steps/the-log-says-what-to-do/instruction.log",
  ]
  private static let list = "Tests/Unit/Program/TriageCLITests/Goldens/report-fields.txt"

  /// A field that appears in this file is published as it is, unless `RedactedReport.swift` hides it.
  @Test func everyFieldIsRedactedOrListed() throws {
    var (original, redacted) = (Fields(), Fields())
    let knowledge = try TriageKnowledge([:], adding: [])
    for input in Self.inputs {
      let report = try knowledge.analyze(
        [.path(Repository.root.appending(path: input).path())], AnalysisOptions(),
        terminal: Terminal(environment: [:], outputIsTerminal: false)
      ).outcome.report
      original.add(report)
      redacted.add(Marking(Redactor()).redact(report))
    }
    let lines =
      ["# Texts that are not redacted: ids, names of services, and the program's own words."]
      + redacted.unmarked.sorted()
      + [
        "", "# Fields that none of the inputs fills; each one that holds a text must be redacted.",
      ]
      + redacted.empty.subtracting(original.filled).sorted()
    try expectGolden(lines.joined(separator: "\n") + "\n", at: Self.list)
  }

  @Test func aTextThatWasNotRedactedIsFound() {
    struct Note {
      var hidden = Marking.mark
      var forgotten: [String?] = ["hunter2"]
    }
    var fields = Fields()
    fields.add(Note())
    #expect(fields.unmarked == ["Note.forgotten"])
  }
}
