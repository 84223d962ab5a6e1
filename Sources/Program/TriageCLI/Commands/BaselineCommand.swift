import Basics
import Intake
import Templates

/// `logtriage baseline`: saves the templates of a healthy run, to compare later runs with.
enum BaselineCommand: Command {
  static let redactsItself = true

  static let syntax = CommandSyntax(
    "baseline", operands: .paths("PATH", 1...Int.max), wanted: "a folder, a bundle or a log file",
    options: optionSyntax)

  private static let optionSyntax: [OptionSyntax] = [
    OptionSyntax(name: "--output", short: "o", value: .file, summary: "write the baseline to FILE"),
    OptionSyntax(
      name: "--with", value: .file, summary: "include an earlier baseline", isRepeatable: true),
  ]

  static func run(_ words: CommandWords, _ commandContext: CommandContext) throws -> Outcome {
    // Each path is a run of its own: services of the same names are in each.
    var runs = words.sources.map { MinedLogs([$0]) }
    let errors = runs.compactMap(\.noRecordsOutcome).map(\.errors).joined()
    guard runs.contains(where: { $0.noRecordsOutcome == nil }) else {
      return ("", errors, ExitStatus.incomplete.rawValue)
    }
    var all = MinedLines()
    for run in runs { all.merge(run.lines) }
    var baseline = TemplateBaseline(all)
    for path in words.all("--with") { baseline.merge(try BaselineFile.read(path)) }
    var shown = baseline.text
    for run in runs.indices { shown = runs[run].redacted(shown) }
    return OutputFile.deliver(
      shown == baseline.text ? shown : BaselineText.sorted(shown),
      errors: runs.map(\.warnings).joined(),
      runs.allSatisfy { $0.status == .nothingFound } ? .nothingFound : .incomplete,
      to: words["--output"])
  }
}

/// The text of a redacted baseline.
private enum BaselineText {
  /// Sorts the shapes of each section again, and drops duplicates.
  static func sorted(_ text: String) -> String {
    let lines = text.split(separator: "\n")
    let between = lines.firstIndex { $0.hasPrefix("contents ") } ?? lines.endIndex
    let all =
      lines.prefix(2) + shapes(lines[..<between].dropFirst(2)) + lines[between...].prefix(1)
      + shapes(lines[between...].dropFirst())
    return all.joined(separator: "\n") + "\n"
  }

  private static func shapes(_ lines: ArraySlice<Substring>) -> [Substring] {
    let shapes = lines.compactMap { line -> (key: Substring, line: Substring)? in
      let parts = line.split(separator: " ", maxSplits: 3, omittingEmptySubsequences: false)
      return parts.count == 4 ? (parts[3], line) : nil
    }.distinct(by: \.key)
    return shapes.sorted { $0.key.utf8.lexicographicallyPrecedes($1.key.utf8) }.map(\.line)
  }
}
