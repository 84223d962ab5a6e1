import Findings
import Intake
import Templates

/// `logtriage templates`: lists the message templates of some logs.
enum TemplatesCommand: Command {
  static let redactsItself = true

  static let syntax = CommandSyntax(
    "templates", operands: .paths("PATH", 1...Int.max), wanted: "a folder, a bundle or a log file",
    options: optionSyntax)

  private static let optionSyntax: [OptionSyntax] =
    [
      OptionSyntax(
        name: "--limit", value: .integer("N", 1...Int.max), summary: "show at most N templates"),
      OptionSyntax(
        name: "--format", value: .choice("FORMAT", ["terminal", "json"]),
        summary: "output format (default terminal)"),
    ] + OptionGroup.lineSelection

  static func run(_ words: CommandWords, _ commandContext: CommandContext) throws -> Outcome {
    var mined = MinedLogs(words.sources, selection: try LineSelection(words))
    if let outcome = mined.noRecordsOutcome { return outcome }
    let miner = mined.lines.messages.miner
    let templates = miner.templates()
    let limit = words["--limit"].flatMap(Int.init) ?? .max
    let rows = templates.prefix(limit).map { template in
      Row(
        template: mined.redacted(template.text), count: template.count,
        first: template.first?.description, last: template.last?.description)
    }
    let text =
      words["--format"] == "json"
      ? Listing(records: miner.messages, templates: rows).prettyJSON ?? ""
      : table(rows, templates.count, miner.messages)
    return (text, mined.warnings, mined.status.rawValue)
  }

  private struct Row: Encodable {
    var template: String
    var count: Int
    /// RFC 3339 in UTC.
    var first: String?
    var last: String?
  }

  private static func table(_ rows: [Row], _ all: Int, _ records: Int) -> String {
    let times = rows.map { row in row.first.flatMap(Timestamp.init(rfc3339:)) }
    let zones = Set(times.compactMap(\.self).map(Phrase.zone)).sorted().joined(separator: "/")
    let title = "first seen (\(zones.isEmpty ? "UTC" : zones))"
    var text = "   count  \(title.padded(to: 20))  template\n"
    for (row, time) in zip(rows, times) {
      let count = String(row.count)
      let first = time.map { time in Phrase.day(time) + "T" + Phrase.timeOfDay(time) } ?? "-"
      text +=
        String(repeating: " ", count: max(0, 8 - count.count)) + count + "  "
        + first.padded(to: 20) + "  " + row.template + "\n"
    }
    let more = all > rows.count ? ", \(all - rows.count) more kinds are not shown" : ""
    return text + "\(records) records, \(all) kinds\(more)\n"
  }

  private struct Listing: Encodable {
    var records: Int
    var templates: [Row]
  }
}
