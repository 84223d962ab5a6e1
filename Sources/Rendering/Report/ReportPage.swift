import Diagnosis
import Findings
import ReportModel

/// The whole report as a document, for `--verbose`, Markdown and HTML.
struct ReportPage {
  let report: TriageReport
  /// Whether the list of findings is complete; otherwise it has only the uncited problems.
  let listsAllFindings: Bool
  let findings: FindingIndex
  private let answer: Answer

  var assessment: Assessment { report.assessment }

  /// The number of faults whose evidence opens the page; the others get their headline.
  private static let maxFaults = 12

  init(_ report: TriageReport, listsAllFindings: Bool = true) {
    answer = Answer(report)
    self.report = report.withLiveSources
    self.listsAllFindings = listsAllFindings
    findings = FindingIndex(self.report)
  }

  var document: Document {
    let state = [services, cluster, effects]
    let advice = fixes + [nextCheck, risks]
    let reasons = [causes, decisiveLines, ruledOut, pastFaults, troubles, timeline]
    let novelty = report.novelty.map { [NoveltyText($0).section()] } ?? []
    return Document(
      answers: answers,
      sections: state + advice + reasons + novelty + [unexplained, findingList, inputs],
      footer: "\(report.redactionPhrase). \(report.provenance)")
  }

  // MARK: The answer

  private var answers: [Section] {
    let faults =
      answer.faults.isEmpty ? [Fault(headline: answer.headline, services: [])] : answer.faults
    let notes = (answer.caveats + report.diffNotes).map {
      Block.notice(label: "Note", .caution, $0)
    }
    return faults.enumerated().map { index, fault in
      let headline = Inline(
        [Inline(fault.headline), Inline(id: fault.cause?.id ?? "")], separator: " ")
      let blocks = (index == 0 ? notes : []) + (index < Self.maxFaults ? evidence(of: fault) : [])
      return Section(answer.verdictWord, subject: headline, style: answer.verdict.style, blocks)
    }
  }

  private func evidence(of fault: Fault) -> [Block] {
    let quotes = fault.quotes.map {
      Item(Inline(code: $0.citation), [.quote($0.text(width: 240), of: $0.evidence)])
    }
    let excerpts = fault.excerpts.map { Item(Inline(code: $0.location), [.figure($0)]) }
    let blocks: [Block] =
      [.list(.places, quotes + excerpts), .bullets(fault.facts)] + fault.changes.flatMap(\.blocks)
    guard let index = assessment.remedies.firstIndex(where: { $0 == fault.remedy }) else {
      return blocks
    }
    let remedy = assessment.remedies[index]
    let title = Inline(remedy.title, link: Self.anchor(ofFix: index))
    let warning: String = remedy.danger?.isEmpty == false ? " (read the danger first)" : ""
    return blocks + [.paragraph("\(Inline("Fix:", .good)) \(title)\(warning)")]
  }

  /// The decisive line of each broken service, whole, and the changes that no fault shows.
  private var decisiveLines: Section {
    let items = report.decisive.map { line in
      let follows: String = line.follows.map { ", because of \($0)" } ?? ""
      let others = line.also.map { other -> Block in
        .paragraph("Another candidate, \(code: other.location): \(code: other.text)")
      }
      let code = report.code.filter { $0.service == line.service }.map { code -> Block in
        let place: Inline = "The error is in \(code: code.location)"
        return .paragraph(Inline([place, Inline(code: code.text ?? "")], separator: ": "))
      }
      let quote = Block.quote(line.evidence.text, of: line.evidence)
      return Item(
        Inline(line.service + follows), at: [Inline(code: line.evidence.location)],
        [quote] + others + code + line.context.map { Block.paragraph(Inline($0)) })
    }
    let shown = answer.faults.prefix(Self.maxFaults).flatMap(\.changes)
    let changes = report.changes.filter { !shown.contains($0) }.flatMap(\.blocks)
    return Section(
      "Decisive lines", rank: .folded, anchor: "decisive", [.list(.bullets, items)] + changes)
  }

  // MARK: The state

  private var services: Section {
    let rows = ServiceStatus.State.allCases.flatMap { state in
      assessment.services.filter { $0.state == state }.map { service -> [Inline] in
        let why = Inline(([service.reason] + service.notes).map { Inline($0) }, separator: "; ")
        return [Inline(service.name), Inline(state.rawValue, state.style), why]
      }
    }
    let map = HTMLServiceMap(services: assessment.services, incidents: assessment.incidents)
    return Section(
      "Services", anchor: "services",
      [.figure(map), .table(columns: ["service", "state", "why"], rows: rows)])
  }

  private var cluster: Section {
    Section(
      "Cluster", anchor: "cluster", report.cluster.map { [.figure(HTMLClusterMap($0))] } ?? [])
  }

  private var effects: Section {
    let blocks = assessment.effects.flatMap { effect -> [Block] in
      [
        .grid(effect.table?.columns ?? [], effect.table?.rows ?? []),
        .paragraph(Inline(effect.text)),
      ]
    }
    return Section("Effects", anchor: "effects", blocks)
  }

  // MARK: The advice

  private static func anchor(ofFix index: Int) -> String { index == 0 ? "fix" : "fix-\(index + 1)" }

  private var fixes: [Section] {
    assessment.remedies.enumerated().map { index, remedy in
      var steps = Block.list(.steps, remedy.steps.map(Self.item))
      if FixOutline(remedy).steps.isEmpty, !remedy.steps.isEmpty {
        steps = .details(summary: Phrase.count(remedy.steps.count, "step"), [steps])
      }
      let danger = remedy.danger.asList.map { Block.notice(label: "Danger", .bad, $0) }
      return Section(
        assessment.remedies.count > 1 ? "Fix \(index + 1)" : "Fix", subject: Inline(remedy.title),
        style: .good, rank: .essential, anchor: Self.anchor(ofFix: index),
        danger + [steps] + remedy.patch.asList.map(Block.diff))
    }
  }

  private static func item(_ step: Remedy.Step) -> Item {
    let check = step.verify.asList.flatMap { text -> [Block] in
      ShellText.isCommand(text)
        ? [.paragraph("Check:"), .command(text)] : [.paragraph("Check: \(text)")]
    }
    let why = Block.paragraphs(step.why ?? "", .faint)
    return Item(Inline(step.action), step.command.asList.map(Block.command) + why + check)
  }

  private var nextCheck: Section {
    let blocks = report.openCheck.map { [Block.paragraph(Inline($0.why)), .command($0.command)] }
    return Section("Next check", style: .note, anchor: "check", blocks ?? [])
  }

  private var risks: Section {
    let items = assessment.risks.map { risk in
      Item(
        Inline(risk.explanation),
        at: findings.locations(ofFirst: risk.evidence) + [Inline(id: risk.id)],
        risk.command.asList.map(Block.command))
    }
    return Section("Risks", style: .caution, anchor: "risks", [.list(.bullets, items)])
  }
}

extension String? {
  /// The text as the only element; empty for nil and for an empty text.
  fileprivate var asList: [String] { flatMap { $0.isEmpty ? nil : [$0] } ?? [] }
}

extension FileExcerpt: Figure {
  var drawing: String? { nil }

  func lines(width: Int) -> [Inline] {
    rows(width: width).map {
      "\(Inline($0.gutter, .faint)) \(Inline($0.text, $0.isMark ? .bad : .plain))"
    }
  }
}

/// The changed lines of a file.
private struct ChangedLines: Figure {
  let change: RecentChange
  var drawing: String? { nil }

  func lines(width: Int) -> [Inline] {
    change.rows.map { row in
      Inline(
        Wrapping.cut(row.text, width: width), row.isAdded.map { $0 ? .added : .removed } ?? .faint)
    }
  }
}

extension RecentChange {
  fileprivate var blocks: [Block] {
    [.paragraph("Changed: \(sentence)"), .figure(ChangedLines(change: self))]
  }
}
