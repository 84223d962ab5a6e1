import Collecting
import Findings
import Rendering
import Viewing

/// `logtriage stats`: the table of the requests and jobs in anything that `analyze` reads.
struct StatsCommand: Command {
  static let redactsItself = true

  static let syntax = CommandSyntax(
    "stats", operands: .paths("SOURCE", 0...Int.max), options: optionSyntax)

  private static let optionSyntax: [OptionSyntax] =
    [
      OptionSyntax(
        name: "--by", value: .text("FIELD"),
        summary: "group by route (the default), client, status, replica or any field of the lines"),
      OptionSyntax(
        name: "--sort", value: .choice("ORDER", WorkPage.Order.allCases.map(\.rawValue)),
        summary: "sort the rows, highest first (duration means p95)"),
      OptionSyntax(
        name: "--top", value: .integer("N", 1...WorkTable.maxRows),
        summary: "at most N rows for each service (default 15; all in JSON)"),
      OptionSyntax(
        name: "--errors", summary: "only requests and jobs that failed or logged an error"),
    ] + OptionGroup.records + [
      OptionSyntax(
        name: "--format", value: .choice("FORMAT", ["terminal", "json"]),
        summary: "output format (default terminal); json has durations in seconds")
    ] + OptionGroup.project

  static func run(_ words: CommandWords, _ commandContext: CommandContext) throws -> Outcome {
    let field = words["--by"] ?? "route"
    var source = try RecordSource(words, commandContext)
    var grouping = WorkGrouping(by: field)
    _ = try source.read(source.openToEnd()) { printer, records in
      printer.count(records, in: &grouping)
    }
    grouping.finish()
    if grouping.table.unread > 0 {
      source.notes.append(
        "\(Phrase.count(grouping.table.unread, "request line")) without a readable status "
          + "not counted; see view --where isUnread=true")
    }
    let names = Set(grouping.table.rows.map(\.name))
    if names == [""], field != "route" {
      source.problems.append(
        "--by: no request or job has a field \(field); view --json shows the fields of each line")
    }
    let isJSON = words["--format"] == "json"
    let limit = words["--top"].flatMap(Int.init) ?? (isJSON ? .max : 15)
    let order = words["--sort"].flatMap(WorkPage.Order.init)
    let page = WorkPage(grouping.table, by: field, limit: limit, order: order)
    if order == .duration, !names.isEmpty, !page.hasDurations {
      source.notes.append("--sort duration: these lines have no durations")
    }
    if isJSON { return source.outcome(page.json) }
    if names.isEmpty { return source.outcome("These lines contain no requests or jobs.\n") }
    let terminal = commandContext.terminal
    return source.outcome(page.text(columns: terminal.width, usesColor: terminal.usesColor))
  }
}
