import Diagnosis
import Findings
import ReportModel

/// Lays out the short answer: one block for each fault, as a compiler prints its errors.
struct TerminalAnswer {
  let report: TriageReport
  /// The command that prints every step of a fix; nil to refer to `--verbose` instead.
  let fixCommand: String?
  /// Whether that command can also apply a fix.
  let canApply: Bool
  /// The URL of each input that a terminal can open.
  let links: [String: String]
  /// Whether to suggest a language model for a fault without a known fix.
  let suggestsModel: Bool

  private static let maxFaults = 5
  private static let maxTableRows = 4
  private static let maxOtherErrors = 2

  private var answer: Answer { report.answer }

  /// A later fault gets a block if it has more to show than its error, and one line otherwise.
  private var faults: (blocks: [Fault], lines: [Fault]) {
    var (blocks, lines) = (Array(answer.faults.prefix(1)), [Fault]())
    for fault in answer.faults.prefix(Self.maxFaults).dropFirst() {
      let isAdviceNew =
        fault.remedy != nil && !blocks.contains { $0.remedy?.steps == fault.remedy?.steps }
      let hasDetails =
        fault.check != nil || !fault.excerpts.isEmpty || !fault.changes.isEmpty
        || report.instruction(for: fault) != nil
      if isAdviceNew || hasDetails || report.isLive {
        blocks.append(fault)
      } else {
        lines.append(fault)
      }
    }
    return (blocks, lines)
  }

  /// Writes the verdict and the faults.
  func write(on page: inout TerminalPage) {
    headline(answer.headline, id: answer.faults.first?.cause?.id, on: &page)
    for caveat in answer.caveats where limitsVerdict(caveat) {
      page.remark("note", .caution, caveat)
    }
    let blocks = faults.blocks
    for (index, fault) in blocks.enumerated() {
      if index > 0 {
        page.blank()
        headline(fault.headline, id: fault.cause?.id, on: &page)
      }
      page.blank()
      evidence(of: fault, on: &page)
      if fault.effects.last?.table == nil || fault.sideEffect != nil { page.blank() }
      advice(for: fault, after: blocks[..<index], on: &page)
      if let step = fault.step { page.remark(step) }
      if index == 0, let step = lastResort { page.remark("next", .note, step) }
      if let note = fault.coincidenceNote { page.remark("note", .note, note) }
    }
  }

  /// What to do about a first fault without any step.
  private var lastResort: String? {
    guard let fault = answer.faults.first, fault.remedy == nil, fault.check == nil,
      fault.step == nil
    else { return nil }
    if faults.blocks.contains(where: \.hasFix) {
      return "Fix the fault below first, then run logtriage again."
    }
    return suggestsModel ? "To ask a language model, add --format prompt or --ask COMMAND." : nil
  }

  /// Whether a caveat follows the verdict at once; the others must not delay a fault's evidence.
  private func limitsVerdict(_ caveat: String) -> Bool {
    answer.faults.isEmpty || caveat == report.selection?.sentence
      || report.disclosures.contains(caveat)
  }

  /// Writes the other faults and errors, and then the notes.
  func writeRemarks(on page: inout TerminalPage) {
    let (lines, width) = (faults.lines, 2 * (page.columns - 12))
    for fault in lines {
      let place = fault.quotes.first.map { quote in " (\(quote.citation))" } ?? ""
      page.remark(
        "also", .bad, Wrapping.cutAfterWord(fault.headline, width: width - place.count) + place)
    }
    let unshown = answer.faults.dropFirst(Self.maxFaults).compactMap(\.services.first)
    if !unshown.isEmpty {
      page.remark("note", .note, "--verbose shows more faults, in \(Phrase.list(unshown, max: 8))")
    }
    for entry in answer.otherErrors.prefix(max(0, Self.maxOtherErrors - lines.count)) {
      page.remark("also", .faint, ErrorTable(report.errors).sentence(of: entry, width: width))
    }
    for caveat in answer.caveats where !limitsVerdict(caveat) {
      page.remark("note", .caution, caveat)
    }
    for remark in answer.remarks { page.remark(remark) }
  }

  private func headline(_ text: String, id: String?, on page: inout TerminalPage) {
    let word = answer.verdictWord
    page.labelled(word, answer.verdict.style, text, hang: word.count + 2, textStyle: .strong)
    if let id { page.tag("[\(id)]") }
  }

  private func evidence(of fault: Fault, on page: inout TerminalPage) {
    // Unless the cause is confirmed, the reader has to judge the line, so it gets more room.
    // So does an error of Docker, whose paths and names are in no log.
    let isCommandFailure = fault.cause?.isComposeState == true && fault.cause?.service == nil
    let isShort = fault.cause?.confidence == .confirmed && !isCommandFailure
    for (index, quote) in fault.quotes.enumerated() {
      let frequency = quote.frequency.map { " (\($0))" } ?? ""
      page.location(
        (quote.isInHeadline ? "Logged at " : "") + quote.citation + frequency,
        link: links[quote.evidence.source])
      guard !quote.isInHeadline else { continue }
      let width = (page.columns - 12) * (isShort || quote.details != nil ? 2 : index == 0 ? 5 : 3)
      page.quote(quote.textBelowHeadline(width: width), around: quote.evidence.around)
    }
    for excerpt in fault.excerpts where !Self.isInDiff(excerpt, of: fault) {
      page.location(excerpt.location, link: links[excerpt.file])
      let indent = max(2, 4 - excerpt.digits)
      for row in excerpt.rows(width: page.columns - indent) {
        page.line(
          [(row.gutter + " ", .faint), (row.text, row.isMark ? .bad : .plain)], indent: indent)
      }
    }
    for fact in fault.facts where fact != fault.sideEffect?.fact {
      page.prose(Prose.withoutLeadIn(fact, of: fault.headline))
    }
    for effect in fault.effects { page.effect(effect, maxRows: Self.maxTableRows) }
    if let quote = fault.sideEffect?.quote {
      page.location(quote.citation, link: links[quote.evidence.source])
      page.quote(quote.evidence.text + "   (a side effect, not the cause)", around: nil)
    }
    // Where several changes are suspects, each is shown; beside any other answer, only the likeliest.
    let areSuspects = fault.cause?.isComposeState == true && fault.cause?.confidence != .confirmed
    let shown = areSuspects ? fault.changes : Array(fault.changes.prefix(1))
    for change in shown { page.change(change) }
    let others = fault.changes.dropFirst(shown.count).map(\.place)
    if !others.isEmpty {
      page.prose(
        "\(Phrase.count(others.count, "other change")): \(Phrase.list(others))", style: .faint)
    }
  }

  /// Whether the diff of the fix begins with the same line, to which the excerpt adds no note.
  private static func isInDiff(_ excerpt: FileExcerpt, of fault: Fault) -> Bool {
    guard let remedy = fault.remedy, fault.cause?.places.isEmpty == false else { return false }
    let diff = FixOutline(remedy, marksEdits: false).diff
    return diff.first == excerpt.location && diff.dropFirst().first?.first == "-"
  }

  private func advice(
    for fault: Fault, after earlier: ArraySlice<Fault>, on page: inout TerminalPage
  ) {
    if let check = fault.check {
      page.remark("check", .note, check.why)
      page.verbatim(check.command, indent: 7) { _ in .note }
    }
    guard let remedy = fault.remedy else { return }
    let outline = FixOutline(remedy, marksEdits: fault.cause?.showsOwnLines != true)
    if let danger = outline.danger { page.remark("danger", .bad, danger) }
    if let note = remedy.note { page.remark("note", .caution, note) }
    if let fixCommand, canApply, remedy.isAutomatic {
      page.remark("fix", .good, remedy.title)
      page.verbatim(outline.diff.joined(separator: "\n"), indent: 2, style: TextStyle.ofDiff)
      let options = remedy.effect.kinds.contains(.reverts) ? " --apply --revert" : " --apply"
      return page.verbatim(fixCommand + options, indent: 7) { _ in .note }
    }
    if remedy.joinsCluster, outline.steps.isEmpty { return joining(remedy, on: &page) }
    // The title is often the first step.
    if outline.isOneChange || outline.steps.first?.action.hasPrefix(remedy.title) == true {
      change(outline, labelled: fault.hasFix ? outline.label : "next", on: &page)
    } else {
      page.remark(outline.label, .good, remedy.title)
      for (index, step) in outline.steps.enumerated() {
        page.prose("\(index + 1). \(step.action)", indent: 2, hang: 5)
        details(of: step, outline, on: &page)
      }
    }
    for check in outline.checks { page.remark("check", .note, check) }
    let isRepeated = earlier.contains { other in other.remedy?.changes == remedy.changes }
    if !outline.showsCommands, !isRepeated, let (sentence, rows) = outline.settings {
      page.prose(sentence)
      for row in rows { page.prose(row, indent: 4, hang: 6, style: .added) }
    }
    if let fixCommand, canApply, remedy.isClusterRepair, remedy.obstacles.isEmpty {
      page.prose(outline.steps.isEmpty ? "To see the steps and run them:" : "To run all steps:")
      return page.verbatim(fixCommand + " --apply", indent: 7) { _ in .note }
    }
    guard !outline.showsCommands else { return }
    let what = outline.steps.isEmpty ? "To print the steps" : "To print the commands"
    if let fixCommand {
      page.line([("\(what):  ", .plain), (SanitizedText.line(fixCommand), .note)], indent: 2)
    } else {
      page.prose("\(what): run again with --verbose")
    }
  }

  /// Writes the repair of a split as one command and its diff; `logtriage fix` has the steps.
  private func joining(_ remedy: Remedy, on page: inout TerminalPage) {
    let isApplied: Bool = canApply && remedy.isClusterRepair && remedy.obstacles.isEmpty
    page.remark("fix", .good, remedy.title)
    let ofCause: [String]? = remedy.shortDiffOfCause
    let diff: [String] = (ofCause ?? remedy.shortDiff).flatMap(SanitizedText.block)
    page.verbatim(diff.joined(separator: "\n"), indent: 2, style: TextStyle.ofDiff)
    if ofCause != nil { page.prose("The repair also raises timeouts, to protect the data.") }
    guard let fixCommand else { return page.prose("To print the steps: run again with --verbose") }
    let lead: String = isApplied ? "To see the steps and run them:  " : "To print the steps:  "
    let command: String = SanitizedText.line(fixCommand) + (isApplied ? " --apply" : "")
    page.line([(lead, .plain), (command, .note)], indent: 2)
  }

  /// Writes a change and its restart, as one sentence unless a diff or command separates them.
  private func change(
    _ outline: FixOutline, labelled firstLabel: String, on page: inout TerminalPage
  ) {
    var (label, actions) = (firstLabel, [String]())
    for step in outline.steps {
      let isFirst = label == firstLabel && actions.isEmpty
      actions.append(
        isFirst ? step.action : step.action.prefix(1).lowercased() + step.action.dropFirst())
      guard outline.hasDetails(step) || step == outline.steps.last else { continue }
      let clauses = actions.dropLast().map {
        $0.hasSuffix(".") || $0.hasSuffix(":") ? String($0.dropLast()) : $0
      }
      page.remark(label, .good, (clauses + actions.suffix(1)).joined(separator: "; then "))
      details(of: step, outline, on: &page)
      (label, actions) = ("then", [])
    }
  }

  private func details(of step: Remedy.Step, _ outline: FixOutline, on page: inout TerminalPage) {
    page.verbatim(
      outline.diff(below: step).joined(separator: "\n"), indent: 2, style: TextStyle.ofDiff)
    if outline.showsCommands, let command = step.command {
      page.verbatim(command, indent: 7) { _ in .note }
    }
  }
}

extension TerminalPage {
  /// Writes `label: text`, the following lines aligned with the text.
  mutating func remark(_ label: String, _ style: TextStyle, _ text: String) {
    labelled(label + ":", style, text, hang: label.count + 2, gap: 1)
  }

  /// Writes a remark, with a short command beside it and a long one below.
  mutating func remark(_ remark: Answer.Remark) {
    let label = remark.label.rawValue + ": "
    let command = SanitizedText.line(remark.command ?? "")
    if remark.label == .next, !command.isEmpty,
      DisplayWidth.of(label + remark.text + command) + 2 <= columns
    {
      return line([(label, .note), (remark.text + "  ", .plain), (command, .note)], indent: 0)
    }
    self.remark(remark.label.rawValue, remark.label == .risk ? .caution : .note, remark.text)
    verbatim(remark.command ?? "", indent: 7) { _ in .note }
  }

  /// Writes a quoted line behind a bar, with its context lines if requested.
  mutating func quote(_ text: String, around: LinesAround?, indent: Int = 3) {
    func write(_ lines: [LinesAround.Line]?) {
      for neighbour in lines ?? [] {
        let number = String(neighbour.number)
        line(
          "\(blanks(indent + 1 - number.count))\(number) | \(LogExcerpt.of(neighbour.text))", .faint
        )
      }
    }
    write(around?.before)
    for row in Wrapping.lines(text, width: columns - indent - 4) {
      line([(around == nil ? "  | " : "> | ", .faint), (row, .plain)], indent: indent)
    }
    write(around?.after)
  }

  /// Writes a recent change with its lines.
  mutating func change(_ change: RecentChange) {
    remark("changed", .caution, change.sentence)
    for row in change.rows {
      line(row.text, row.isAdded.map { $0 ? .added : .removed } ?? .faint, indent: 2)
    }
  }

  /// Writes the table and the sentence of an effect.
  mutating func effect(_ effect: Effect, maxRows: Int) {
    if var table = effect.table {
      // A single further row takes no more room than its count.
      let more = table.rows.count > maxRows + 1 ? table.rows.count - maxRows : 0
      table.rows.removeLast(more)
      let laidOut = TerminalTable(table: table, width: columns - 2).lines()
      for text in laidOut.header { line(text, .faint, indent: 2) }
      for text in laidOut.rows { line(text, indent: 2) }
      if more > 0 { prose("and \(more) more", style: .faint) }
    }
    if !effect.text.isEmpty { prose(effect.text) }
  }
}
