import Basics
import Diagnosis
import Findings
import ReportModel

/// The text about differences from the baseline.
struct NoveltyText {
  let novelty: TriageReport.Novelty

  init(_ novelty: TriageReport.Novelty) {
    self.novelty = novelty
  }

  /// The section of a report; with `columns`, only the start of it, for the short answer.
  func section(shortFor columns: Int? = nil) -> Section {
    let isShort = columns != nil
    let width = columns.map { $0 * 2 - 40 } ?? 400
    let new = novelty.new.prefix(isShort ? 8 : .max).map { line in
      Item(
        "\(head(line, maxServices: isShort ? 3 : 20))\(code: text(line, width: width))",
        at: [Inline(code: line.sample.location)])
    }
    let others = others(maxCount: isShort ? 3 : .max).map {
      Item(Inline(code: Wrapping.cut($0, width: width + 30)))
    }
    return Section(
      "New since the baseline", rank: .folded, anchor: "novelty",
      [.paragraph(Inline(summary)), .list(.bullets, new + others)])
  }

  /// How much was compared and how much is new.
  private var summary: String {
    let new =
      novelty.newInAll == 0
      ? "no new kind of line" : Phrase.count(novelty.newInAll, "new kind") + " of lines"
    let others = Phrase.count(novelty.otherContentsInAll, "known kind")
    let more = novelty.otherContentsInAll == 0 ? "" : ", \(others) with other contents,"
    return "\(new)\(more) in \(Phrase.count(novelty.messages, "record")), "
      + "beside \(Phrase.count(novelty.baseline, "record")) of the baseline"
  }

  /// The prefix of a new line: its severity, count, first time and services.
  private func head(_ line: NovelLine, maxServices: Int) -> String {
    let since = line.sample.time.map { " since \(Phrase.clock($0))" } ?? ""
    let scope = line.services.isEmpty ? "" : " in \(line.services.listed(max: maxServices))"
    return "\(line.severity.rawValue), \(Phrase.number(line.count))x\(since)\(scope): "
  }

  /// The line, and what is different in a known one: `listening (tls: false, before true)`.
  private func text(_ line: NovelLine, width: Int) -> String {
    let contents = line.contents.map { content in
      "\(content.field): \(Self.list(content.now)), before \(Self.list(content.before))"
    }
    let added = contents.isEmpty ? "" : " (\(contents.joined(separator: "; ")))"
    let room = contents.isEmpty ? width : max(width / 2, width - added.count)
    return Wrapping.cut(Wrapping.cut(line.template, width: room) + added, width: width)
  }

  private static func list(_ forms: [String]) -> String {
    forms.map { Wrapping.cut($0, width: 80) }.joined(separator: " or ")
  }

  /// The gone and the changed templates, each list up to a limit.
  private func others(maxCount: Int) -> [String] {
    novelty.gone.prefix(maxCount).map {
      "gone (\(Phrase.number($0.before))x before): \($0.template)"
    }
      + novelty.changed.prefix(maxCount).map { change in
        "\(Self.rate(change.rateBefore)) -> \(Self.rate(change.rateNow)) per 1000: "
          + change.template
      }
  }

  private static func rate(_ rate: Double) -> String {
    let tenths = Int((rate * 10).rounded())
    return tenths % 10 == 0 ? "\(tenths / 10)" : "\(tenths / 10).\(tenths % 10)"
  }
}
