import Analysis
import Basics
import Collecting
import Diagnosis
import Findings
import Redaction
import ReportModel

/// The part of the loop that takes turns between the rules and another author.
extension RepairEngine {
  /// An outside author needs a fault, but no known cause.
  var canPropose: Bool { diagnosis.isBroken && proposer?.canPropose == true }

  /// Shows and returns the rules' remedy of an index, or else the other author's next one.
  func nextProposal(preferring rule: Int?) throws(FixFailure) -> Remedy? {
    if let rule {
      let remedy: Remedy = diagnosis.assessment.remedies[rule]
      // Only the script can show an edit beside a hidden secret.
      let hasDiff: Bool = remedy.files.isEmpty || diagnosis.shown.remedies[rule].patch != nil
      if remedy.isSummarized, hasDiff {
        showSummary(ofRemedy: rule)
      } else {
        user.show(FixScript(diagnosis).plan(ofRemedy: rule))
      }
      return remedy
    }
    if result.done.isEmpty { user.show("FAULT", diagnosis.headline) }
    guard let remedy = try proposer?.propose(for: diagnosis, in: site.folder, to: user) else {
      return nil
    }
    guard remedy.effect.kind == .irreversible else { return try site.review(remedy) }
    for warning in diagnosis.warnings(about: remedy) { user.show("danger:", redacted(warning)) }
    if !diagnosis.assessment.remedies.isEmpty {
      user.show("\nThe repair that logtriage knows:\n" + FixScript(diagnosis).outline)
    }
    return nil
  }

  /// Makes the commands of an answer without an edit the user's next step.
  func noteProposedCommands() {
    guard let commands = proposer?.commandsInsteadOfEdit else { return }
    for store in diagnosis.stores() {
      guard let backup = store.manualDump.flatMap({ dumpCommand($0, of: store.service) }) else {
        continue
      }
      result.nextSteps.append(
        ("Before a command changes data in \(store.service), make a backup:", [backup]))
    }
    let text =
      "The proposed repair is a command, which logtriage has not checked and does not run. "
      + "Read the answer above, and run it yourself if you agree."
    result.nextSteps += [(text, commands.map(redacted)), (howToCheck, [])]
  }

  /// How the user checks a repair that logtriage does not carry out.
  var howToCheck: String {
    let names = RepairProof(ofIncidentsIn: diagnosis).failedNames
    let retry = names.isEmpty ? "" : "repeat \(names.listed(max: 4)) and "
    return redacted("To check the result afterwards, \(retry)run logtriage --wait.")
  }

  /// Tells the other author of a failed attempt; false if the stack is in no state for another.
  ///
  /// An edit that has only led to another error stays open, and goes back unless the next one helps.
  func prepareNextAttempt(after remedy: Remedy, _ verdict: Verdict, isOpen: Bool) -> Bool {
    let isComplete = !isOpen || open.last?.isComplete == true
    if isOpen, !remedy.reverts, !remedy.effect.isWorkaround, let fresh = verdict.fresh,
      fresh.hasOtherError(than: diagnosis)
    {
      let sentence = "The edit stays for now, and is rolled back unless the next one helps."
      advance(to: fresh, after: remedy, "\(fresh.headline)\n\(sentence)")
      return true
    }
    // The rollback deletes the log that has the new error.
    let failed = isComplete ? verdict.fresh ?? (try? site.diagnose(isTrial: true)) : nil
    let details = isComplete ? failed?.errorLines ?? [] : [site.outputOfLastFailure]
    let report = (verdict.end.sentences + details).joined(separator: "\n")
    user.show("Still failing.", redacted(verdict.end.sentences.joined(separator: " ")))
    if isOpen { abandon(keepsProven: false) }
    withdrawn.append(remedy)
    proposer?.note(redacted(report), of: remedy, isRolledBack: true)
    return result.leftovers.isEmpty && result.rollbackLoss == nil && !site.isInterrupted
  }

  /// Whether an outside diff that may hide the failure has left a service without any work.
  func onlySilences(_ remedy: Remedy, in fresh: FixDiagnosis) -> Bool {
    guard remedy.author != .rule, remedy.effect.isWorkaround, let proof = open.last?.proof else {
      return false
    }
    return remedy.activated.contains { service in !proof.showsWork(of: service, in: fresh) }
  }

  /// The command that asks for the consent which a remedy has lacked.
  func continuation(of remedy: Remedy) -> String {
    let line = diagnosis.command(applying: remedy, by: command)
    guard remedy.author != .rule,
      let options = proposer.flatMap({ author in ShellWord.line(author.options) })
    else { return line }
    return redacted("\(line) \(options)")
  }
}

extension FixDiagnosis {
  /// The deciding line of each service that fails by itself, and the code that raised it.
  fileprivate var errorLines: [String] {
    guard let report = reading?.outcome.report else { return [] }
    let lines = report.decisive.filter { line in line.follows == nil }.map(\.evidence.text)
    var redactor = redactor
    return (lines + report.code.compactMap(\.text)).map { line in redactor.redact(line) }
  }

  /// Whether the errors differ in more than their times, ids and line numbers.
  fileprivate func hasOtherError(than earlier: FixDiagnosis) -> Bool {
    isBroken && !errorWords.isSubset(of: earlier.errorWords)
  }

  private var errorWords: Set<Substring> {
    let words = errorLines.flatMap { line in
      line.split { character in !character.isAlphanumeric(or: "_-") }
    }
    return Set(words.filter { word in !word.contains(where: \.isNumber) })
  }
}
