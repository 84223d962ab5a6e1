import Diagnosis
import Findings
import Intake
import ReportModel
import Rules
import Templates

/// The differences between the logs of a run and a baseline.
package struct LogNovelty {
  /// New templates and known ones with new field values, the most relevant first.
  ///
  /// New errors alternate with changed known lines, each in order of first occurrence, so that
  /// neither hides the other. New lines below error level come last: they often reflect only
  /// another setting.
  let new: [NovelLine]
  let summary: TriageReport.Novelty

  /// The maximum length of each list.
  private static let maxLines = 100

  init(_ pass: LogPass, against baseline: TemplateBaseline) {
    let all = pass.allMined
    let novelty = TemplateNovelty(of: all.messages.miner, against: baseline)
    let others = ContentNovelty(of: all, against: baseline).all
    let ranked =
      novelty.new.compactMap { Self.ranked($0, all, pass) }
      + others.compactMap { Self.ranked($0, all, pass) }
    func lines(_ rank: Rank) -> [NovelLine] {
      ranked.filter { $0.rank == rank }.map(\.line).sorted { $0.sample < $1.sample }
    }
    let leading = Self.interleaved(lines(.problem), lines(.otherContents))
    new = Array((leading + lines(.quiet)).prefix(Self.maxLines))
    func changes(_ list: [TemplateNovelty.Change]) -> [TriageReport.Novelty.Change] {
      list.prefix(Self.maxLines).map { change in
        TriageReport.Novelty.Change(
          template: change.template, before: change.countBefore, now: change.countNow,
          rateBefore: change.rateBefore, rateNow: change.rateNow)
      }
    }
    // A template that is rare in the baseline may be missing from a shorter run by chance.
    let expected = Double(all.messages.miner.messages) / 1000
    let gone = novelty.gone.filter { $0.rateBefore * expected >= 3 }
    summary = TriageReport.Novelty(
      messages: all.messages.miner.messages, baseline: baseline.messages, new: new,
      newInAll: novelty.new.count, otherContentsInAll: others.count, gone: changes(gone),
      changed: changes(novelty.changed.sorted(by: Self.hasLargerIncrease)))
  }

  /// Sorts by the increase in rate over the baseline, largest first.
  private static func hasLargerIncrease(
    _ left: TemplateNovelty.Change, _ right: TemplateNovelty.Change
  ) -> Bool {
    let (one, other) = (left.rateNow / left.rateBefore, right.rateNow / right.rateBefore)
    return one == other ? left.template < right.template : one > other
  }

  /// Interleaves two lists.
  private static func interleaved(_ left: [NovelLine], _ right: [NovelLine]) -> [NovelLine] {
    (0..<max(left.count, right.count)).flatMap { index in
      [left, right].compactMap { $0.indices.contains(index) ? $0[index] : nil }
    }
  }

  private enum Rank {
    case problem, otherContents, quiet

    init(_ line: NovelLine) { self = line.severity >= .warning ? .problem : .quiet }
  }

  private typealias Ranked = (rank: Rank, line: NovelLine)

  /// Whether some shapes have a warning or an error that no signature of its service explains.
  private static func isUnexplained(_ shapes: [ShapeID], _ pass: LogPass) -> Bool {
    pass.mined.contains { service, lines in
      guard let note = lines.messages.note(of: shapes), note.severity >= .warning else {
        return false
      }
      return note.hasUnmatchedError
        || !pass.matcher.isExplained(by: Array(note.signatures), in: service)
    }
  }

  /// Ranks a new template.
  ///
  /// Its severity is that of its matching signatures, else the highest of its records.
  private static func ranked(
    _ change: TemplateNovelty.Change, _ all: MinedLines, _ pass: LogPass
  ) -> Ranked? {
    guard let note = all.messages.note(of: change.shapes) else { return nil }
    let services = pass.mined.compactMapValues { $0.messages.note(of: change.shapes) }
    let isUnexplained = isUnexplained(change.shapes, pass)
    let known = services.compactMap { service, own in
      pass.matcher.severity(by: Array(own.signatures), in: service)
    }
    let severity = isUnexplained ? note.severity : known.max() ?? note.severity
    let line = NovelLine(
      template: change.template, count: change.countNow, severity: severity,
      services: services.keys.sorted(), sample: note.sample, isUnexplained: isUnexplained)
    return (Rank(line), line)
  }

  /// Ranks a known template with new field values.
  ///
  /// Only an error text is a fault in itself; other differences are left to signatures.
  private static func ranked(
    _ change: ContentNovelty.Change, _ all: MinedLines, _ pass: LogPass
  ) -> Ranked? {
    guard let note = all.contents.note(of: change.rows) else { return nil }
    let services = pass.mined.filter { $0.value.contents.note(of: change.rows) != nil }.keys
    let line = NovelLine(
      template: change.template, count: change.count, severity: note.severity,
      services: services.sorted(), sample: note.sample,
      isUnexplained: change.hasNewError && isUnexplained([change.shape], pass),
      contents: change.fields.map {
        NovelLine.Content(field: $0.name, now: $0.now, before: $0.before)
      })
    return (change.hasNewError && Rank(line) == .problem ? .problem : .otherContents, line)
  }
}
