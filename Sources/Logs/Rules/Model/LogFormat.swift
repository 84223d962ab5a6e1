package import Findings
package import LogStream
import Matching

/// Says where a program writes the parts of an event that the general reader cannot find.
package struct LogFormat: Sendable {
  package enum Part: String, CaseIterable, Sendable {
    case method, path, status, job, statement, outcome, duration, id, client, level
  }

  package let file: PatternFile
  /// The templates, each with the part that each of its placeholders takes.
  var match: [(template: Template, parts: [Part?])] = []
  var fields: [(part: Part, name: String)] = []
  /// The seconds of the unit in which a bare duration is written.
  package var unit: Double?
  package var outcome: WorkOutcome?
  package var level: Level?
  package var category: WorkCategory?
  /// Whether the line tells of a step of work that another line ends.
  package var isStep: Bool = false
  /// Lines in a row, and values that the event of the last one must have.
  package var examples: [(lines: [String], values: [(String, String)], line: Int)] = []

  /// The parts in a record; nil unless a template matches and all fields are there.
  package func values(in record: Record) -> [(Part, ByteText)]? {
    var values: [(Part, ByteText)] = []
    func matches(_ text: ByteText) -> Bool {
      match.contains { template, parts in
        let found = template.firstMatch(in: text) { index, range in
          if let part = parts[index] { values.append((part, text[range])) }
        }
        return found != nil
      }
    }
    guard
      match.isEmpty || !record.fields.isEmpty && matches(record.message.firstLine)
        || matches(record.text.mainLine)
    else { return nil }
    for (part, name) in fields {
      guard let value = record.fields.value(atPath: name) else { return nil }
      values.append((part, value))
    }
    return values
  }
}
