import Diagnosis
import ReportModel

/// The Markdown sections of one report, in reading order.
struct MarkdownDocument: ReportLayout {
  let report: TriageReport
  let answer: Answer
  let budget: Int
  let groups: [FindingGroup]
  let byID: [String: FindingGroup]

  init(report: TriageReport, budget: Int) {
    answer = Answer(report)
    let report = report.withLiveSources
    self.report = report
    self.budget = budget
    groups = report.groups
    byID = groups.byID
  }

  var sections: [MarkdownSection] {
    let answer: [MarkdownSection] = opening + [effects, services] + dangers + [steps] + diffs
    let details: [MarkdownSection] = [
      evidence, timeline, troubles, ruledOut, recovered, alsoSeen, novelty, unexplained, inputs,
      lookedAt,
    ]
    return answer + [nextCheck, risks] + causes + details
  }

  private var causes: [MarkdownSection] {
    assessment.causes.map { cause in
      let isInHeadline = answer.faults.count == 1 && answer.faults[0].cause == cause
      let heading =
        isInHeadline
        ? "Explanation" : "\(cause.confidence.word): \(Wrapping.cut(cause.title, width: 200))"
      return MarkdownSection(
        .explanation, folded(heading, paragraphs(cause.explanation) + details(cause)), "")
    }
  }

  private func details(_ cause: CauseScore) -> String {
    let parts = [
      MarkdownText.code(cause.id), cause.confidence.rawValue,
      Phrase.agreement(of: groups(cause.supporting)),
      MarkdownText.prose(Phrase.names(cause.subjects, maxCount: 8)),
      Phrase.period(cause.first, cause.last) ?? "",
    ]
    return parts.filter { !$0.isEmpty }.joined(separator: " · ") + "\n"
  }

  private var dangers: [MarkdownSection] {
    assessment.remedies.compactMap { remedy in
      guard let danger = remedy.danger, !danger.isEmpty else { return nil }
      return MarkdownSection(
        .danger, "> **Danger:** \(MarkdownText.prose(danger))\n",
        "> **Danger:** \(MarkdownText.prose(Wrapping.cut(danger, width: 400)))\n")
    }
  }

  private var steps: MarkdownSection {
    let remedies = assessment.remedies.filter { !$0.steps.isEmpty || !$0.title.isEmpty }
    guard !remedies.isEmpty else { return MarkdownSection(.steps, "") }
    return MarkdownSection(
      .steps, remedies.map { list($0, isFull: true) }.joined(separator: "\n"),
      remedies.map { list($0, isFull: false) }.joined(separator: "\n"),
      remedies.prefix(3).map {
        "### Fix: \(MarkdownText.prose(Wrapping.cut($0.title, width: 120)))\n"
      }.joined(separator: "\n"))
  }

  private func list(_ remedy: Remedy, isFull: Bool) -> String {
    var text = ""
    for (index, step) in remedy.steps.enumerated() {
      let number = "\(index + 1). "
      text += number + MarkdownText.prose(step.action)
      if isFull, let why = step.why, !why.isEmpty {
        let isEnded = step.action.last.map { ".!?:".contains($0) } ?? true
        text += (isEnded ? " " : ". ") + "Why: " + MarkdownText.inline(why)
      }
      text += "\n"
      if let command = step.command, !command.isEmpty {
        text += MarkdownText.fence(command, language: "sh", indent: number.count)
      }
      if isFull, let verify = step.verify, !verify.isEmpty {
        text += check(verify, indent: number.count)
      }
    }
    let isLong = FixOutline(remedy).steps.isEmpty
    return "### Fix: \(MarkdownText.prose(remedy.title))\n\n"
      + (isLong ? folded(Phrase.count(remedy.steps.count, "step"), text) : text)
  }

  private func check(_ verify: String, indent: Int) -> String {
    ShellText.isCommand(verify)
      ? blanks(indent) + "Check:\n" + MarkdownText.fence(verify, language: "sh", indent: indent)
      : blanks(indent) + "Check: \(MarkdownText.inline(verify))\n"
  }

  private var diffs: [MarkdownSection] {
    assessment.remedies.compactMap { remedy in
      guard let patch = remedy.patch, !patch.isEmpty else { return nil }
      let full = MarkdownText.fence(patch, language: "diff")
      return MarkdownSection(
        .diff, full, cut(patch, to: budget / 2), cut(patch, to: budget / 4), cut(patch, to: 600))
    }
  }

  /// The diff's first hunks, as many as `bytes` hold; a hunk is never cut inside.
  private func cut(_ patch: String, to bytes: Int) -> String {
    let lines = SanitizedText.block(patch)
    var (end, size) = (0, 0)
    for (index, line) in lines.enumerated() {
      if line.hasPrefix("@@") || line.hasPrefix("--- ") { end = index }
      size += line.utf8.count + 1
      if size > bytes { break }
      if index == lines.count - 1 { return MarkdownText.fence(patch, language: "diff") }
    }
    let left = lines[end...].count { $0.hasPrefix("@@") }
    let note = "_\(Phrase.count(left, "more hunk")) of the diff in the JSON or HTML report._\n"
    return end == 0
      ? note
      : MarkdownText.fence(lines[..<end].joined(separator: "\n"), language: "diff") + "\n" + note
  }

  private var nextCheck: MarkdownSection {
    guard let check = report.openCheck else { return MarkdownSection(.nextCheck, "") }
    return MarkdownSection(
      .nextCheck,
      "### Next check\n\n\(MarkdownText.prose(check.why))\n\n"
        + MarkdownText.fence(check.command, language: "sh"), "")
  }

  /// Prose with its paragraphs kept.
  func paragraphs(_ text: String) -> String {
    TerminalPage.paragraphs(text).map { MarkdownText.prose($0) + "\n\n" }.joined()
  }

  /// A section that is folded into `<details>`; empty without a body.
  func folded(_ heading: String, _ body: String) -> String {
    guard !body.isEmpty else { return "" }
    return "<details>\n<summary>\(MarkdownText.html(heading))</summary>\n\n\(body)\n</details>\n"
  }

  /// A folded list in three forms: with `maxCount` entries, with `minCount`, and left out.
  func foldedList(
    _ part: MarkdownSection.Part, _ heading: String, maxCount: Int, minCount: Int,
    body: (_ maxCount: Int) -> String
  ) -> MarkdownSection {
    MarkdownSection(part, folded(heading, body(maxCount)), folded(heading, body(minCount)), "")
  }
}
