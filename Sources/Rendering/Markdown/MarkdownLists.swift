import Basics
import Diagnosis
import Findings
import ReportModel

extension MarkdownDocument {
  /// The maximum of entries in one list; the JSON report has them all.
  private static let maxEntries = 60

  var effects: MarkdownSection {
    guard !assessment.effects.isEmpty else { return MarkdownSection(.effects, "") }
    let texts = assessment.effects.map(\.text).filter { !$0.isEmpty }
      .map { MarkdownText.prose($0) + "\n" }.joined(separator: "\n")
    let full = assessment.effects.map { effect in
      let table = effect.table.map { self.table($0) } ?? ""
      let text = effect.text.isEmpty ? "" : MarkdownText.prose(effect.text) + "\n"
      return [table, text].filter { !$0.isEmpty }.joined(separator: "\n")
    }.joined(separator: "\n")
    return MarkdownSection(.effects, full, texts, "")
  }

  func table(_ table: Effect.Table) -> String {
    let count = table.columns.count
    guard count > 0 else { return "" }
    func row(_ cells: [String]) -> String {
      let texts = cells.padded(to: count).map { MarkdownText.cell(MarkdownText.prose($0)) }
      return "| " + texts.joined(separator: " | ") + " |\n"
    }
    var text = row(table.columns) + "|" + String(repeating: " --- |", count: count) + "\n"
    for cells in table.rows.prefix(Self.maxEntries) { text += row(cells) }
    if table.rows.count > Self.maxEntries {
      text += "\n_… \(table.rows.count - Self.maxEntries) more rows_\n"
    }
    return text
  }

  var evidence: MarkdownSection {
    let full = assessment.causes.map { evidence($0, maxCount: 12, quotes: true) }.joined(
      separator: "\n")
    let short = assessment.causes.prefix(3).map { evidence($0, maxCount: 6, quotes: false) }
      .joined()
    let shortest = assessment.causes.prefix(1).map { evidence($0, maxCount: 3, quotes: false) }
      .joined()
    func titled(_ text: String) -> String { folded("Evidence", text) }
    return MarkdownSection(.evidence, titled(full), titled(short), titled(shortest), "")
  }

  private func evidence(_ cause: CauseScore, maxCount: Int, quotes: Bool) -> String {
    let supporting = groups(cause.supporting)
    var text = supporting.isEmpty ? "" : "For \(MarkdownText.code(cause.id)):\n\n"
    for group in supporting.prefix(maxCount) {
      text += observation(group)
      guard quotes else { continue }
      let samples = group.samples.filter { !$0.text.isEmpty && $0.line != nil }
        .distinct { Prose.letters($0.text) }
      let keywords = cause.objects + Prose.words([group.title])
      for sample in samples.prefix(2) {
        text += block(Fault.Quote(evidence: sample, keywords: keywords), indent: 2)
      }
    }
    if supporting.count > maxCount { text += "- _… \(supporting.count - maxCount) more_\n" }
    let absent = cause.absent.map { MarkdownText.code($0) }
    if !absent.isEmpty {
      text += "- **Expected but not found:** \(absent.joined(separator: ", "))\n"
    }
    for rival in cause.rivals {
      text +=
        "- Or \(MarkdownText.code(rival.id)); its check: "
        + MarkdownText.prose(rival.separatedBy) + "\n"
    }
    for missing in cause.missing {
      text += "- To be sure, add: \(MarkdownText.prose(missing))\n"
    }
    if !cause.leadsTo.isEmpty {
      let titles = cause.leadsTo.map { MarkdownText.prose(title(of: $0) ?? $0) }
      text += "- It leads to: \(titles.joined(separator: "; "))\n"
    }
    return text
  }

  /// The context lines of a sample, if requested.
  private func around(_ sample: Evidence?) -> String {
    guard let sample, sample.around != nil else { return "" }
    let lines = QuotedLines.block(sample, LogExcerpt.of(sample.text))
    return MarkdownText.fence(
      lines.map { Wrapping.cut($0, width: 300) }.joined(separator: "\n"), indent: 2)
  }

  /// `- title (node1, node2) in `logs/a.log:3``.
  private func observation(_ group: FindingGroup, mark: String = "") -> String {
    let locations = EvidenceLocations.abbreviated(group.samples).map(MarkdownText.code)
      .joined(separator: " ")
    let title = MarkdownText.prose(Wrapping.cut(group.title, width: 300))
    let bracket = Phrase.bracket(group)
    let about =
      bracket.isEmpty ? "" : " " + MarkdownText.prose(bracket.trimmingPrefix(" ").description)
    return "- \(mark)\(title)\(about)" + (locations.isEmpty ? "\n" : ": \(locations)\n")
  }

  /// Up to two locations of the first of some findings, each behind a blank.
  private func citation(_ ids: [String]) -> String {
    firstLocations(ids).prefix(2).map { " " + MarkdownText.code($0) }.joined()
  }

  var ruledOut: MarkdownSection {
    let list = assessment.ruledOut
    guard !list.isEmpty else { return MarkdownSection(.ruledOut, "") }
    let full = list.prefix(Self.maxEntries).map { cause in
      "- **\(MarkdownText.prose(cause.title))**: \(MarkdownText.prose(cause.because))"
        + citation(cause.evidence) + "\n"
    }.joined()
    let titles = list.prefix(12).map { MarkdownText.prose($0.title) }.joined(separator: "; ")
    return MarkdownSection(
      .ruledOut, folded("Ruled out", full), "Ruled out: \(titles)\n", "")
  }

  var risks: MarkdownSection {
    guard !assessment.risks.isEmpty else { return MarkdownSection(.risks, "") }
    let full = assessment.risks.prefix(Self.maxEntries).map { risk in
      "- \(MarkdownText.prose(risk.explanation))\(citation(risk.evidence))\n"
    }.joined()
    let ids = assessment.risks.prefix(12).map { MarkdownText.code($0.id) }.joined(separator: ", ")
    return MarkdownSection(.risks, "### Risks\n\n\(full)", "Risks: \(ids)\n", "")
  }

  var recovered: MarkdownSection {
    guard !assessment.recovered.isEmpty else { return MarkdownSection(.recovered, "") }
    let full = assessment.recovered.prefix(Self.maxEntries).map { episode in
      let when = Phrase.period(episode.first, episode.last).map { " (\($0))" } ?? ""
      let seen = groups(episode.evidence).prefix(3).map { "  " + observation($0) }.joined()
      return "- \(MarkdownText.prose(episode.explanation))\(when)\n\(seen)"
    }.joined()
    let short = assessment.recovered.prefix(12).map { MarkdownText.code($0.id) }
    return MarkdownSection(
      .recovered, folded("Past faults", full),
      "Past faults: \(short.joined(separator: ", "))\n", "")
  }

  var alsoSeen: MarkdownSection {
    let cited = report.citedFindings
    let others = groups.filter { !cited.contains($0.id) && $0.severity >= .warning }
      .sorted { $0.severity > $1.severity }
    guard !others.isEmpty else { return MarkdownSection(.alsoSeen, "") }
    let heading = "Other findings: \(others.count)"
    return foldedList(.alsoSeen, heading, maxCount: Self.maxEntries, minCount: 5) { maxCount in
      others.prefix(maxCount).map { observation($0) + around($0.samples.first) }.joined()
    }
  }

  var novelty: MarkdownSection {
    guard let novelty = report.novelty else { return MarkdownSection(.unexplained, "") }
    let phrases = NoveltyText(novelty)
    let heading = "New since the baseline: " + phrases.summary
    return foldedList(.unexplained, heading, maxCount: Self.maxEntries, minCount: 5) { maxCount in
      novelty.new.prefix(maxCount).map { line in
        "- " + MarkdownText.prose(phrases.head(line))
          + MarkdownText.code(phrases.text(line, width: 240)) + " in "
          + MarkdownText.code(line.sample.location) + "\n"
      }.joined()
        + phrases.others(maxCount: maxCount).map {
          "- " + MarkdownText.code(Wrapping.cut($0, width: 240)) + "\n"
        }.joined()
    }
  }

  var unexplained: MarkdownSection {
    let items = report.stillUnexplained
    guard !items.isEmpty else { return MarkdownSection(.unexplained, "") }
    let heading = "Not explained: \(Phrase.count(items.count, "message"))"
    return foldedList(.unexplained, heading, maxCount: Self.maxEntries, minCount: 5) { maxCount in
      items.prefix(maxCount).map { item in
        "- \(item.severity.rawValue), \(Phrase.number(item.count))x: "
          + MarkdownText.code(Wrapping.cut(item.example, width: 240)) + " in "
          + MarkdownText.code(item.sample.location) + "\n"
      }.joined()
    }
  }

  var lookedAt: MarkdownSection {
    let seen = LookedAt(report)
    var text =
      "Looked at "
      + (seen.read.isEmpty
        ? "nothing that could be used" : MarkdownText.prose(seen.read.joined(separator: ", ")))
    if seen.isLogsOnly { text += " only (no API answers, inspect or compose file)" }
    if !seen.unused.isEmpty {
      text += "; " + Phrase.count(seen.unused.count, "input") + " not used"
    }
    if !seen.damaged.isEmpty {
      text += "; " + Phrase.count(seen.damaged.count, "input") + " partly read"
    }
    if !seen.unseen.isEmpty {
      text += "; not there: " + seen.unseen.map { MarkdownText.code($0.what) }.listed(max: 6)
    }
    let tail =
      MarkdownText.inline(report.redactionPhrase) + ". "
      + MarkdownText.inline(report.provenance) + "\n"
    return MarkdownSection(.lookedAt, "\(text); \(tail)", tail, "")
  }

  var inputs: MarkdownSection {
    let lines = report.inputs.prefix(Self.maxEntries * 4).map { input in
      let size =
        input.records > 0 ? Phrase.count(input.lines, "line") : Phrase.count(input.bytes, "byte")
      let note = input.note.map { ": " + MarkdownText.prose(Wrapping.cut($0, width: 200)) } ?? ""
      return "- \(MarkdownText.code(input.path)) (\(MarkdownText.prose(input.format)), \(size)"
        + (input.used ? ")" : ", not used)") + "\(note)\n"
    }.joined()
    let unseen = LookedAt(report).unseen.prefix(Self.maxEntries).map { coverage in
      let why = coverage.state.reason.map { ": " + MarkdownText.prose($0) } ?? ""
      return "- \(MarkdownText.code(coverage.what)) \(coverage.state.name)\(why)\n"
    }.joined()
    return MarkdownSection(
      .inputs, folded("Inputs: \(Phrase.count(report.inputs.count, "file"))", lines + unseen), "")
  }
}
