import Basics
import Diagnosis
import Findings
import ReportModel

/// The whole report as a document, for `--verbose`, Markdown and HTML.
struct ReportPage {
  let report: TriageReport
  /// Whether it has every section; a ticket has what its reader needs to act.
  let isWhole: Bool
  /// Whether it lists each finding with all samples; otherwise only the uncited problems.
  var listsAllFindings = true
  /// Whether its title names the project, the date and the impact, for a reader who was not there.
  var isTicket = false
  /// How much it shows around the error of each incident, and of the timeline.
  var room = Room.ample
  let findings: FindingIndex
  let answer: Answer

  var assessment: Assessment { report.assessment }
  var story: Story { answer.story }

  /// The number of faults whose evidence opens the page; the others get their headline.
  private static let maxFaults = 12

  init(_ report: TriageReport, isWhole: Bool = true) {
    answer = report.answer
    self.report = report.withLiveSources
    self.isWhole = isWhole
    findings = FindingIndex(self.report)
  }

  /// Whether it is a ticket with a table of incidents, whatever its verdict is.
  var isReview: Bool { isTicket && !story.past.isEmpty }

  var document: Document {
    let read = isWhole ? "" : "Read: \(LookedAt(report).sentence). `--verbose` lists all; "
    return Document(
      answers: answers(), sections: (isReview ? reviewSections : sections) + wayBack,
      footer: "\(read)\(report.redactionPhrase). \(report.provenance)")
  }

  /// Only the incidents and what is still to do are open; a short ticket has nothing else.
  private var reviewSections: [Section] {
    let open =
      ["proposal", "check", "incidents", "timeline", "story", "risks", "novelty"]
      + (answer.faults.isEmpty ? [] : ["effects"])
    return sections.compactMap { section in
      if section.rank == .essential || open.contains(section.anchor) { return section }
      var folded = section
      folded.rank = .folded
      return isWhole ? folded : nil
    }
  }

  private var sections: [Section] {
    var sections =
      fixes + [
        nextCheck, overviewSection, timeline, incidentSection,
        ErrorTable(of: report).section(
          of: story, isWhole: isWhole, isBroken: assessment.isBroken),
        services, readings,
        cluster, effects, risks, causes, ruledOut,
      ]
    if let proposal = report.proposal {
      sections.insert(proposal.section, at: assessment.remedies.count)
    }
    if let novelty = report.novelty { sections.append(NoveltyText(novelty).section()) }
    // Beside known causes, the reader has no further lines to judge.
    let isSettled =
      !answer.faults.isEmpty && answer.faults.allSatisfy { $0.cause != nil }
    if isWhole || answer.faults.isEmpty { sections.append(otherChanges) }
    if isWhole { sections.append(decisiveLines) }
    if isWhole || !isSettled { sections.append(findingList) }
    if isWhole { sections.append(inputs) }
    return sections
  }

  /// The locations of the lines that the answer shows.
  var quotedLocations: Set<String> {
    let faults = answer.faults.prefix(Self.maxFaults)
    return Set(faults.flatMap { $0.quotes.map(\.evidence.location) + $0.excerpts.map(\.location) })
  }

  // MARK: The answer

  private func answers() -> [Section] {
    let faults =
      answer.faults.isEmpty ? [Fault(headline: answer.headline, services: [])] : answer.faults
    let notes = (answer.caveats + report.diffNotes).map {
      Block.notice(label: "Note", .caution, $0)
    }
    return faults.enumerated().map { index, fault in
      let text = self.headline(of: fault)
      let headline = Inline(
        [Inline(index == 0 ? title(for: text) : text), Inline(id: fault.cause?.id ?? "")],
        separator: " ")
      var blocks = index < Self.maxFaults ? evidence(of: fault) : []
      if index == 0 {
        blocks.insert(contentsOf: clusterBlocks(of: fault), at: 1)
        // The dangers of all fixes follow the first lines, so that they are on the first screen.
        blocks.insert(contentsOf: dangers + notes, at: 1)
        if answer.faults.isEmpty { blocks.insert(contentsOf: overview, at: 0) }
        blocks.insert(report.identity.block, at: 0)
      }
      return Section(answer.verdictWord, subject: headline, style: answer.verdict.style, blocks)
    }
  }

  private func evidence(of fault: Fault) -> [Block] {
    let quotes = fault.quotes.map { quote in
      let place = [
        Inline(code: quote.citation), Inline(quote.frequency ?? ""),
        Inline(meaning(of: quote, in: fault) ?? ""),
      ]
      return Item(
        Inline(place, separator: ": "), [.quote(quote.text(width: 240), of: quote.evidence)])
    }
    let excerpts = fault.excerpts.map { Item(Inline(code: $0.location), [.figure($0)]) }
    let blocks: [Block] =
      [.list(.places, quotes + excerpts), .bullets(facts(of: fault))]
      + fault.blamedChanges.flatMap(\.blocks)
      + fault.coincidenceNote.asList.map { Block.paragraph("Note: \($0).") }
      + (fault.step?.text).asList.map { text in Block.paragraph("Next: \(text)") }
      + (fault.step?.command).asList.map(Block.command)
    guard answer.faults.count > 1,
      let index = assessment.remedies.firstIndex(where: { $0 == fault.remedy })
    else { return blocks }
    return blocks + [
      .paragraph("See \(Inline(name(ofFix: index), link: Self.anchor(ofFix: index))).")
    ]
  }

  private var dangers: [Block] {
    assessment.remedies.enumerated().flatMap { index, remedy in
      let label = assessment.remedies.count > 1 ? "Danger of fix \(index + 1)" : "Danger"
      return remedy.danger.asList.map { Block.notice(label: label, .bad, $0) }
    }
  }

  /// The decisive line of each broken service, whole.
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
        Inline(UnnamedLog(in: report).label(of: line.service) + follows),
        at: [Inline(code: line.evidence.location)],
        [quote] + others + code)
    }
    return Section("Decisive lines", rank: .folded, anchor: "decisive", [.list(.bullets, items)])
  }

  private var otherChanges: Section {
    let shown = answer.faults.prefix(Self.maxFaults).flatMap(\.blamedChanges)
    let changes = report.changes.filter { !shown.contains($0) }.flatMap(\.blocks)
    return Section(
      "Recent changes", rank: answer.faults.isEmpty ? .open : .folded, anchor: "changes", changes)
  }

  // MARK: The state

  /// Notes on the services in which a past incident began, or the cause of another's failure lies.
  private var causeNotes: [String: [String]] {
    var notes: [String: [String]] = [:]
    for cause in answer.faults.prefix(Self.maxFaults).compactMap(\.cause).distinct(by: \.incident) {
      guard let root = cause.incident, let service = cause.service, root != service else {
        continue
      }
      let doubt = cause.confidence == .confirmed ? "" : "probably "
      notes[service, default: []].append("\(doubt)the cause of the failure of \(root) is here")
    }
    for (root, events) in Dictionary(grouping: story.past, by: \.incident.root) {
      notes[root, default: []].append(
        "\(Phrase.count(events.count, "earlier incident")) began here")
    }
    return notes
  }

  private var services: Section {
    let all = assessment.services
    let incidents = assessment.incidents
    let causeNotes = causeNotes
    let unnamed = UnnamedLog(in: report)
    let roots = Set(incidents.map(\.root))
    let ordered = all.filter { roots.contains($0.name) } + all.filter { !roots.contains($0.name) }
    let rows = ServiceStatus.State.allCases.flatMap { state in
      ordered.filter { $0.state == state }.map { service -> [Inline] in
        let phrases = [service.reason] + causeNotes[service.name, default: []] + service.notes
        let why = Inline(phrases.map { Inline($0) }, separator: "; ")
        return [Inline(unnamed.label(of: service.name)), Inline(state.rawValue, state.style), why]
      }
    }
    let sharing = answer.faults.prefix(Self.maxFaults).compactMap(nodesSharing).joined()
    let map = HTMLServiceMap(
      services: all, incidents: incidents.filter { !sharing.contains($0.root) })
    return Section(
      "Services", anchor: "services",
      [.figure(map), .table(columns: ["service", "state", "why"], rows: rows)])
  }

  private var readings: Section {
    Section(
      "Resource usage", anchor: "readings",
      report.readings.map { [.grid($0.columns, $0.rows)] } ?? [])
  }

  private var cluster: Section {
    Section(
      "Cluster", anchor: "cluster", report.cluster.map { [.figure(HTMLClusterMap($0))] } ?? [])
  }

  private var effects: Section {
    let shown = answer.faults.first.flatMap(leadingTable)
    let all = assessment.effects.map(UnnamedLog(in: report).named)
    let blocks = all.flatMap { effect -> [Block] in
      let table = effect.table == shown ? nil : effect.table
      return [.grid(table?.columns ?? [], table?.rows ?? []), .paragraph(Inline(effect.text))]
    }
    return Section("Effects", anchor: "effects", blocks)
  }

  // MARK: The advice

  static func anchor(ofFix index: Int) -> String { index == 0 ? "fix" : "fix-\(index + 1)" }

  private func name(ofFix index: Int) -> String {
    assessment.remedies.count > 1 ? "Fix \(index + 1)" : "Fix"
  }

  /// No step is folded, and the diff stands in its step: alone, it may lose data.
  private var fixes: [Section] {
    assessment.remedies.enumerated().map { index, remedy in
      let diff = (remedy.patch?.text).asList.map(Block.diff)
      let editing = remedy.steps.firstIndex(where: \.appliesEdits)
      let steps = remedy.steps.enumerated().map { Self.item($1, diff: $0 == editing ? diff : []) }
      let warning =
        remedy.danger.asList.map { _ in
          Block.paragraph(Inline("Read the danger above first, and keep the order.", .strong))
        } + remedy.note.asList.map { note in Block.paragraph(Inline(note)) }
      let isRepeated = remedy.steps.first?.task.hasPrefix(remedy.title) == true
      return Section(
        name(ofFix: index), subject: Inline(isRepeated ? "" : remedy.title),
        style: .good, rank: .essential, anchor: Self.anchor(ofFix: index),
        warning + [.list(.steps, steps)] + (editing == nil ? diff : []))
    }
  }

  private static func item(_ step: Remedy.Step, diff: [Block]) -> Item {
    let check = step.verify.asList.flatMap { text -> [Block] in
      ShellText.isCommand(text)
        ? [.paragraph("Check:"), .command(text)] : [.paragraph("Check: \(text)")]
    }
    let why = Block.paragraphs(step.why ?? "", .faint)
    return Item(
      Inline(diff.isEmpty ? step.action : step.actionBeforeDiff),
      diff + step.command.asList.map(Block.command) + why + check)
  }

  /// The script of an unfinished restore is the fix instead.
  private var wayBack: [Section] {
    guard report.wayBack?.isRestoring == false, let command = report.wayBack?.command else {
      return []
    }
    let text: Inline = "This restores the cluster from its snapshot, without later writes:"
    return [
      Section(
        "Way back", rank: .essential, anchor: "way-back", [.paragraph(text), .command(command)])
    ]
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

extension StackIdentity {
  private static let maxImages = 12

  /// One line for the project, the time and the engine, and one for the images.
  fileprivate var block: Block {
    let engine = engineVersion ?? (project == nil ? nil : "of unknown version")
    let facts: [Inline?] = [
      project.map { "Project \(code: $0)" }, host.map { "Host \(code: $0)" },
      time.map { "Observed at \(Phrase.zonedClock($0))" }, engine.map { "Docker \($0)" },
    ]
    let users = Dictionary(grouping: images.keys.sorted()) { images[$0] ?? "" }
    var list = users.sorted { $0.key < $1.key }.prefix(Self.maxImages).map {
      image, services -> Inline in
      "\(services.listed(max: 3)): \(code: Wrapping.cut(image, width: 120))"
    }
    if users.count > list.count { list.append("\(String(users.count - list.count)) more images") }
    let lines = [facts.compactMap { $0 }, list].filter { !$0.isEmpty }
    return .list(.bullets, lines.map { Item(Inline($0, separator: " · ")) })
  }
}

extension String? {
  /// The text as the only element; empty for nil and for an empty text.
  fileprivate var asList: [String] { flatMap { $0.isEmpty ? nil : [$0] } ?? [] }
}

extension FileExcerpt: Figure {
  /// A row of carets would not follow its line where a narrow window wraps that.
  var drawing: String? {
    let indent = lines.map { $0.text.prefix { $0 == " " }.count }.min() ?? 0
    let rows = lines.map { line in
      let text = Wrapping.cut(SanitizedText.line(String(line.text.dropFirst(indent))), width: 400)
      var html = HTMLText.escaped(text)
      if let marked = line.marked, !marked.isEmpty, let range = text.ranges(of: marked).last {
        let parts = [text[..<range.lowerBound], text[range], text[range.upperBound...]]
          .map { HTMLText.escaped(String($0)) }
        html = "\(parts[0])<mark>\(parts[1])</mark>\(parts[2])"
      }
      let number = hasNumbers ? "<span class=\"faint\">\(line.number) |</span> " : ""
      let note = line.note.isEmpty ? "" : "\n" + HTMLWriter.html(Inline(line.note, .bad))
      return number + html + note
    }
    return "<pre class=\"line\">\(rows.joined(separator: "\n"))</pre>\n"
  }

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
  var blocks: [Block] {
    [.paragraph("Changed: \(sentence)"), .figure(ChangedLines(change: self))]
  }
}
