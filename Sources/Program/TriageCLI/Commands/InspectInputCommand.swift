import EvidenceFiles
import Intake
import LogStream

/// `logtriage inspect-input PATH [--format terminal|json]`: shows how each input file is read.
///
/// The table lists formats, line and record counts, time span, clock skew, and damaged, truncated
/// or skipped parts. Read and unread bytes add up to the size of the input.
struct InspectInputCommand: Command {
  static let syntax = CommandSyntax(
    "inspect-input", operands: .paths("PATH", 1...Int.max),
    wanted: "a folder, a file, an archive, or -", options: optionSyntax)

  private static let optionSyntax: [OptionSyntax] = [
    OptionSyntax(
      name: "--format", value: .choice("FORMAT", ["terminal", "json"]), summary: "output format"),
    OptionSyntax(name: "--lines", summary: "only count lines by format"),
  ]

  static func run(_ words: CommandWords, _ commandContext: CommandContext) -> Outcome {
    let linesOnly = words.has("--lines")
    var rows = words.sources.flatMap { read($0, linesOnly: linesOnly) }
    for (index, skew) in ClockOffset.skews(rows.map(\.offset)).enumerated() {
      rows[index].skew = skew
    }
    let isComplete = rows.allSatisfy { row in
      row.problem == nil && row.statistics?.damageCount == 0 && row.unreadBytes == 0
    }
    let text = words["--format"] == "json" ? json(rows) : table(rows)
    return (text, "", (isComplete ? ExitStatus.nothingFound : .incomplete).rawValue)
  }

  private static func read(_ source: EvidenceSource, linesOnly: Bool) -> [Row] {
    do {
      let tree = try source.tree()
      let layout = BundleLayout(paths: tree.entries.map(\.path))
      let rows = RotatedSet.groups(of: tree.entries).joined().map { entry in
        var row = read(entry, linesOnly: linesOnly)
        if case .foreign(let why) = layout.role(of: entry.path) { row.leftAside = why }
        return row
      }
      return rows + tree.skipped.map { Row(path: $0.path, size: 0, problem: $0.reason) }
    } catch {
      return [Row(path: source.name, size: 0, problem: error.reason)]
    }
  }

  private static func read(
    _ entry: EvidenceEntry, linesOnly: Bool
  ) -> Row {
    let reader = LogReader()
    var row = Row(path: entry.path, size: entry.size)
    // A pipe can be opened only once, so it is not sniffed.
    let start = entry.isPipe ? nil : try? EvidenceStart(entry)
    let entry = start.map { RecognisedFile($0, isNamed: true).entry } ?? entry
    row.hasRecords = !linesOnly
    do {
      try reader.read(from: try entry.open()) { _ in }
    } catch {
      row.problem = error.reason
    }
    row.statistics = reader.statistics
    if entry.hasKnownSize {
      row.unreadBytes = max(0, entry.size - reader.statistics.bytes)
    }
    if entry.hasKnownSize, !linesOnly {
      // A pipe cannot be reopened to measure its clock.
      row.offset = (try? entry.open()).flatMap { try? ClockOffset.measure($0) }
    }
    return row
  }
}

extension InspectInputCommand {
  /// One file of the input.
  struct Row {
    var path: String
    var size: Int
    var statistics: SourceStatistics?
    var problem: String?
    /// Why `analyze` skips this file of a support bundle.
    var leftAside: String?
    /// Bytes that reading did not get to.
    var unreadBytes = 0
    var offset: ClockOffset?
    /// Whether lines were grouped into records.
    var hasRecords = true
    /// How far the clock is from that of the other files, in nanoseconds.
    var skew: Int64?
  }

  /// The byte totals of some files.
  struct Sum {
    var all = SourceStatistics()
    var unread = 0

    init(_ rows: [Row]) {
      for statistics in rows.compactMap(\.statistics) { all.append(statistics) }
      for row in rows { unread += row.unreadBytes }
      all.bytes += unread
    }

    /// The totals as text; zeros are omitted, except for the bytes read.
    var text: String {
      let others = [
        (all.damagedBytes, "damaged"), (all.cutBytes, "cut"), (all.skippedBytes, "skipped"),
        (unread, "not reached"),
      ]
      let parts = others.filter { $0.0 > 0 }.map { ", \($0.0) \($0.1)" }
      return "\(all.bytes) bytes: \(all.readBytes) read" + parts.joined()
    }
  }
}
