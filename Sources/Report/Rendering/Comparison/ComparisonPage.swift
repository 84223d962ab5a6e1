import Diagnosis
import Findings
import ReportModel

/// A comparison as a document, the outcome first.
package struct ComparisonPage {
  private let comparison: ReportComparison
  private let detail: TerminalRenderer.Detail

  /// The limit per section below the detail `verbose`.
  private static let maxItems = 12

  package init(_ comparison: ReportComparison, detail: TerminalRenderer.Detail) {
    (self.comparison, self.detail) = (comparison, detail)
  }

  package var document: Document {
    let runs = [("before", comparison.before), ("after", comparison.after)].map { name, run in
      let assessment = run.report.assessment
      return Item(
        label: (name.uppercased(), .note), Inline(code: run.name),
        [.paragraph("\(assessment.verdict.rawValue): \(assessment.sentence)")])
    }
    let (outcome, after) = (comparison.outcome, comparison.after.report)
    let answer = Section(
      outcome.rawValue.uppercased(), subject: Inline(outcome.sentence), style: outcome.style,
      [.list(.bullets, runs)])
    let secrets = comparison.secrets.map { Item(label: ("changed", .strong), Inline($0)) }
    let details = [
      section("Settings", secrets + settings), section("Mounted files", files),
      section("Observations", observations),
    ]
    let caveats = Section(
      "Limits of this comparison", style: .caution, rank: .essential, [.bullets(comparison.caveats)]
    )
    return Document(
      answers: [answer],
      sections: [section("Causes", causes)] + (detail == .brief ? [] : details) + [caveats],
      footer: detail == .verbose ? "\(after.redactionPhrase). \(after.provenance)" : "")
  }

  private func section(_ title: String, _ items: [Item]) -> Section {
    let shown = Array(items.prefix(detail == .verbose ? .max : Self.maxItems))
    let left = items.count - shown.count
    let more = Block.paragraphs(left > 0 ? "and \(left) more (--verbose)" : "", .faint)
    return Section(title, [.list(.bullets, shown)] + more)
  }

  /// One difference, labelled by the sides on which the thing exists.
  private func item<Value>(
    _ before: Value?, _ after: Value?, isSame: Bool = false, _ text: String, note: String? = nil,
    id: String? = nil
  ) -> Item {
    let word = before == nil ? "new" : after == nil ? "gone" : isSame ? "as before" : "changed"
    return Item(
      label: (word, .strong), Inline(text), at: detail == .verbose ? [Inline(id: id ?? "")] : [],
      Block.paragraphs(note ?? "", .faint))
  }

  private var causes: [Item] {
    comparison.causes.map { cause in
      let isSame = cause.before?.confidence == cause.after?.confidence
      let ratings = [isSame ? nil : cause.before, cause.after].compactMap { $0 }.map(Self.rating)
      let rating = (cause.after == nil ? "was " : "") + ratings.joined(separator: " -> ")
      let text = "\(cause.after?.title ?? cause.title) (\(rating))"
      return item(cause.before, cause.after, isSame: isSame, text, id: cause.id)
    }
  }

  private var observations: [Item] {
    comparison.observations.compactMap { change in
      guard let group = change.after ?? change.before else { return nil }
      let text = "\(group.severity.rawValue): \(group.title)"
      if let old = change.before, let new = change.after {
        return item(old, new, text, note: Self.difference(old, new), id: change.id)
      }
      return item(
        change.before, change.after, text + Phrase.bracket(group),
        note: change.reservation.map { "perhaps not gone (\($0))" }, id: change.id)
    }
  }

  private var settings: [Item] {
    comparison.settings.map { setting in
      let values = [setting.before, setting.after].compactMap { $0 }.map(Self.shown)
      return item(
        setting.before, setting.after,
        "\(setting.service).\(setting.path): \(values.joined(separator: " -> "))",
        note: setting.isRunning ? "as the container runs" : setting.origin)
    }
  }

  private var files: [Item] {
    comparison.files.map { path, diff in
      var item = item(comparison.before.files[path], comparison.after.files[path], path)
      let lines = SanitizedText.block(diff).dropFirst(2)
      let shown = detail == .verbose ? lines : lines.prefix(3 * Self.maxItems)
      let more = "and \(lines.count - shown.count) more lines (--verbose)"
      item.blocks =
        [.diff(shown.joined(separator: "\n"))]
        + Block.paragraphs(shown == lines ? "" : more, .faint)
      return item
    }
  }

  private static func rating(_ cause: FoundCause) -> String { cause.confidence.rawValue }

  private static func difference(_ old: FindingGroup, _ new: FindingGroup) -> String {
    var parts: [String] = []
    if old.severity != new.severity { parts.append("was \(old.severity.rawValue)") }
    if old.count != new.count {
      parts.append("\(Phrase.number(old.count))x -> \(Phrase.number(new.count))x")
    }
    let lost = Set(old.subjects).subtracting(new.subjects).sorted()
    let gained = Set(new.subjects).subtracting(old.subjects).sorted()
    if !gained.isEmpty { parts.append("now also \(Phrase.names(gained))") }
    if !lost.isEmpty { parts.append("no more \(Phrase.names(lost))") }
    return parts.joined(separator: "; ")
  }

  private static func shown(_ value: String) -> String {
    value.isEmpty ? "\"\"" : Wrapping.cut(value, width: 120)
  }
}

extension ReportComparison.Outcome {
  fileprivate var style: TextStyle {
    switch self {
    case .fixed, .clean: .good
    case .better, .notShown: .caution
    case .unchanged, .changed, .worse, .broke: .bad
    }
  }
}
