import Basics
import Essentials
import LogStream
import Rules

/// Drafts a rule file from a log line, for `logtriage patterns new`.
enum PatternsNewCommand: Command {
  static let syntax = CommandSyntax(
    "patterns", "new", operands: .words("FILE:LINE", 1...1), options: [.patternFolders])

  private static let maxBytes = 64 << 20

  /// Drafts the rule of `FILE:LINE`, the line counted from 1.
  static func run(_ words: CommandWords, _ commandContext: CommandContext) throws -> Outcome {
    let location = words.operands[0]
    guard let colon = location.lastIndex(of: ":"), let number = Int(location[colon...].dropFirst()),
      number > 0
    else { throw InvalidRequest("patterns new needs FILE:LINE, such as app.log:12") }
    let path = String(location[..<colon])
    guard let content = FileManager.default.contents(atPath: path), content.count <= maxBytes
    else {
      throw InvalidRequest("\(path) cannot be read")
    }
    let lines = content.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
    guard number <= lines.count else {
      throw InvalidRequest("\(path) has only \(lines.count) lines")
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
