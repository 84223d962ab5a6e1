import Collecting
import EvidenceFiles
import Findings
import Intake
import Interpretation
import Rendering
import ReportModel
import Rules
import Viewing

/// `logtriage errors`: the whole list of which a report shows the first rows.
enum ErrorsCommand: Command {
  static let redactsItself = true

  static let syntax = CommandSyntax(
    "errors", operands: .paths("SOURCE", 0...Int.max), options: optionSyntax)

  private static let optionSyntax: [OptionSyntax] =
    OptionGroup.records + [
      OptionSyntax(
        name: "--format", value: .choice("FORMAT", ["terminal", "json"]),
        summary: "output format (default terminal)")
    ] + OptionGroup.project

  static func run(_ words: CommandWords, _ context: CommandContext) throws -> Outcome {
    var source = try RecordSource(words, context)
    let intake = try source.openToEnd()
    var list = try source.errors(in: intake)
    if try LineSelection(words) != nil || words.has("--where") {
      var counts = ChosenErrors(list.entries)
      let chosen = try source.read(intake) { printer, records in
        printer.pass(records, shown: .nameOfWork) { counts.add($0) }
      }
      if !words.has("--where"), !words.has("--grep") { counts.addRemembered(within: chosen) }
      list.entries = counts.entries(newSince: chosen.since)
    }
    if words["--format"] == "json" { return source.outcome(JSONRenderer().render(list)) }
    let terminal = context.terminal
    return source.outcome(
      ErrorTable(list).text(columns: terminal.width, usesColor: terminal.usesColor))
  }
}

/// Counts the errors of a whole log again, among the records that a filter chose.
private struct ChosenErrors {
  private struct Key: Hashable {
    let service: String
    /// The id of a group, or the message of failed work.
    let name: String
  }

  private let all: [(key: Key, entry: ErrorList.Entry)]
  /// The key of the entry that counts each group or route; one entry may have several routes.
  private var owners: [Key: Key] = [:]
  private var extents: [Key: Burst] = [:]

  init(_ entries: [ErrorList.Entry]) {
    all = entries.map { (Key(service: $0.service, name: $0.id ?? $0.error.message), $0) }
    for (key, entry) in all {
      owners[key] = key
      for route in entry.work where entry.id == nil {
        let message = ErrorList.Entry.message(ofFailed: route, status: entry.responseStatus)
        owners[Key(service: entry.service, name: message)] = key
      }
    }
  }

  mutating func add(_ record: ViewedRecord) {
    var names = [record.event?.errorKey?.id, record.event?.errorKey?.folded?.id].compactMap { $0 }
    if let work = record.event?.work, work.outcome == .failed, !work.isRepeat {
      names.append(ErrorList.Entry.message(ofFailed: work.name, status: work.status))
    }
    let place = Occurrence(
      record: 0, line: record.line, time: record.time.map(Timestamp.init(nanoseconds:)))
    for key in names.compactMap({ owners[Key(service: record.service, name: $0)] }) {
      extents[key, default: Burst(first: place, last: place, count: 0)].count += 1
      extents[key]?.last = place
    }
  }

  /// Adds the errors of deleted logs, which can only be chosen by service and time.
  mutating func addRemembered(within chosen: ChosenLogs) {
    for (key, entry) in all where chosen.isWanted(entry.service) {
      for var burst in entry.remembered {
        guard let first = burst.first.time, let last = burst.last.time,
          chosen.since ?? first <= first, last <= chosen.until ?? last
        else { continue }
        if let later = extents[key] { burst.add(later) }
        extents[key] = burst
      }
    }
  }

  func entries(newSince since: Timestamp?) -> [ErrorList.Entry] {
    all.compactMap { key, whole in
      guard let extent = extents[key] else { return nil }
      var entry = whole
      if let since, let first = whole.extent.first.time { entry.isNew = first >= since }
      entry.extent = extent
      return entry
    }
  }
}
