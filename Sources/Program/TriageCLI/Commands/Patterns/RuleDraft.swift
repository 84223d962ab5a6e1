import Essentials
import LogStream
import Rules

/// Drafts a rule file from a log line, for `logtriage patterns new`.
enum RuleDraft {
  private static let maxBytes = 64 << 20

  /// Drafts the rule of `FILE:LINE`, the line counted from 1.
  static func run(_ location: String) -> CommandLineProgram.Outcome {
    guard let colon = location.lastIndex(of: ":"), let number = Int(location[colon...].dropFirst()),
      number > 0
    else { return ("", "error: patterns new needs FILE:LINE, such as app.log:12\n", 2) }
    let path = String(location[..<colon])
    guard let content = FileManager.default.contents(atPath: path), content.count <= maxBytes
    else {
      return ("", "error: \(path) cannot be read\n", 2)
    }
    let lines = content.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
    guard number <= lines.count else {
      return ("", "error: \(path) has only \(lines.count) lines\n", 2)
    }
    let line = String(decoding: lines[number - 1], as: UTF8.self)
    var text = ""
    ExampleLine.read(line) { text = draft($0) }
    return text.isEmpty ? ("", "error: \(location) is not a log record\n", 2) : (text, "", 0)
  }

  private static func draft(_ record: Record) -> String {
    let action = record.fields.value("action").map {
      "where:\n  action: \(quoted("^\($0.string)$"))\n"
    }
    return """
      # Fill in meaning and fix, and save this as .logtriage/NAME.yaml beside the compose file.
      match: \(quoted(DraftTemplate.text(of: record.message.string)))
      \(action ?? "")meaning:   # the headline: what went wrong, in one sentence
      fix:       # what to do, in one sentence; put commands in `backquotes`
      examples:
        match:
          - \(quoted(record.text.string))

      """
  }

  private static func quoted(_ text: String) -> String {
    "'" + text.replacing("'", with: "''") + "'"
  }
}
