import BuiltInPatterns
import Diagnosis
import Findings
import ReportModel

/// Chooses what to do about a fault for which no rule has a fix.
struct GeneralStep {
  private let report: TriageReport

  init(_ report: TriageReport) { self.report = report }

  /// Gives a fault the first step that applies; without any, it stays as it is.
  func add(to fault: inout Fault) {
    guard fault.remedy == nil else { return }
    if let step = stepOfNPM(in: fault) ?? (fault.check == nil ? signatureAdvice(for: fault) : nil) {
      fault.step = step
      return
    }
    let instruction = report.instruction(for: fault)
    let exact =
      retry(of: fault) ?? instruction.map(Self.step) ?? issueSearch(for: fault) ?? place(of: fault)
    guard let exact else { return }
    fault.step = exact
    // A check of a merely possible cause says less than a step that this very error leads to.
    if fault.cause == nil { fault.check = nil }
    if let code = fault.code, fault.step == place(of: fault) {
      fault.facts.removeAll { $0.hasSuffix(code.location) }
    }
    guard let text = instruction?.text, fault.step == instruction.map(Self.step) else { return }
    fault.facts.removeAll { fact in fact.contains(text) }
    if fault.quotes.first?.details?.contains(text) == true { fault.quotes[0].isInHeadline = true }
  }

  private static func next(_ text: String, _ command: String? = nil) -> Answer.Remark {
    Answer.Remark(label: .next, text: text, command: command)
  }

  private static func step(_ instruction: LoggedInstruction) -> Answer.Remark {
    instruction.isLink
      ? next("Read the page to which the log links:", instruction.text)
      : next("The log says: \(instruction.text)")
  }

  private func stepOfNPM(in fault: Fault) -> Answer.Remark? {
    guard fault.quotes.first?.givesNoReason == true else { return nil }
    return Self.next("Read what the script printed before that line, or run it by hand.")
  }

  /// The advice of a signature that matches the error, and that supports no cause.
  private func signatureAdvice(for fault: Fault) -> Answer.Remark? {
    guard let quoted = fault.quotes.first?.evidence, !fault.mayBeOver,
      let line = report.decisive.first(where: { line in line.evidence == quoted })
    else { return nil }
    let own = report.findings.filter { finding in
      finding.service == line.service
        && (line.signatures.contains(finding.id)
          || finding.samples.contains { sample in sample.location == quoted.location })
    }
    // The advice of a class or a guessed product has been weighed against the stack already.
    let advice = own.filter { finding in finding.family != "failure" }.compactMap { finding in
      RuleAdvice(values: finding.values, meaning: "")
    }
    // Only a remedy can fill in the names of the stack.
    return advice.compactMap { rule in rule.check ?? rule.fix }.first { !$0.contains("{") }
      .map { text in Self.next(text) }
  }

  /// Only the work that failed can show whether a restart has helped.
  private func retry(of fault: Fault) -> Answer.Remark? {
    guard fault.mayBeOver, report.isLive else { return nil }
    return Self.next("Repeat the request or job that failed, then run logtriage again.")
  }

  private func issueSearch(for fault: Fault) -> Answer.Remark? {
    guard let error = fault.errors.first, let repository = report.repositories[error.service],
      fault.excerpts.allSatisfy({ excerpt in excerpt.lines.allSatisfy { $0.marked == nil } }),
      fault.code?.file == nil
    else { return nil }
    let values = fault.quotes.flatMap(\.objects) + report.assessment.services.map(\.name)
    return MessageWords(error.error).constantPhrase(without: values).map { words in
      Self.next("See whether others had this error:", repository.issueSearch(for: words))
    }
  }

  private func place(of fault: Fault) -> Answer.Remark? {
    if let marked = fault.excerpts.first(where: { $0.lines.contains { $0.marked != nil } }) {
      return Self.next("Start at the marked line, \(marked.location).")
    }
    if let code = fault.code {
      let line = code.text == nil ? code.location : "that line"
      let isBuildFailure = fault.cause?.id == "compose/build-failed"
      let role =
        isBuildFailure ? "which the error names" : "where the application ran into the error"
      return Self.next("Start at \(line), \(role).")
    }
    guard let quote = fault.quotes.first else { return nil }
    let words = MessageWords(quote.group?.error ?? LoggedError(message: quote.evidence.text))
    return words.position.map { place in Self.next("Start at \(place), which the error names.") }
  }
}
