import Collecting
import Findings
import Rendering
import Viewing

/// `logtriage stats`: the table of the requests and jobs in anything that `analyze` reads.
struct StatsCommand: Command {
  static let redactsItself = true

  static let syntax = CommandSyntax(
    "stats", summary: "count requests and jobs, with failures and durations",
    operands: .paths("SOURCE", 0...Int.max),
    options: [
      OptionSyntax(
        "--by", .text("FIELD"),
        summary: "group by route (the default), client, status, replica or any field of the lines"),
      OptionSyntax(
        "--top", .integer("N", 1...WorkTable.maxRows),
        summary: "at most N rows for each service (default 15; all in JSON)"),
      OptionSyntax("--errors", summary: "only the work that failed or has an error"),
    ] + RecordSource.syntax + [
      OptionSyntax(
        "--format", .choice("FORMAT", ["terminal", "json"]),
        summary: "output format (default terminal); json has durations in seconds")
    ] + ProjectChoice.Options.syntax,
    discussion: [
      RecordSource.discussion,
      "A request has failed if its status is 500 or above. Counts are exact; the median and the 95th "
        + "percentile are within 6.25%. Below a row are the times at which its work failed, was "
        + "slow, or paused.",
      "Where a file or a container is named stats, write logtriage --stats.",
    ],
    examples: [
      "logtriage stats samples/three-outages",
      "logtriage stats bundle.tar.gz --by client --where 'status>=400' --since 1h",
    ],
    statuses: [
      .init(.nothingFound, "success"), .init(.usage, "usage error"),
      .init(.incomplete, "an input was missing or damaged, or no line has the field"),
    ])

  static func run(_ words: CommandWords, _ commandContext: CommandContext) throws -> Outcome {
    let field = words["--by"] ?? "route"
    var source = try RecordSource(words, commandContext)
    var grouping = WorkGrouping(by: field)
    try source.read { record in grouping.take(record) }
    let names = Set(grouping.table.rows.map(\.name))
    if names == [""], field != "route" {
      source.problems.append(
        "--by: no request or job has a field \(field); view --json shows the fields of each line")
    }
    let isJSON = words["--format"] == "json"
    let limit = words["--top"].flatMap(Int.init) ?? (isJSON ? .max : 15)
    let page = WorkPage(grouping.table, by: field, limit: limit)
    if isJSON { return source.outcome(page.json) }
    if names.isEmpty { return source.outcome("No request and no job is among these lines.\n") }
    let terminal = commandContext.terminal
    return source.outcome(page.text(columns: terminal.width, usesColor: terminal.usesColor))
  }
}
