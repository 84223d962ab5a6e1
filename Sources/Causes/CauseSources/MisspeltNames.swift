import Basics
import ComposeFile
import Diagnosis
import FileMismatches
import Findings
import Intake
import Remedies
import StackModel

/// Corrects an unknown name in the code, such as a table or a host, where exactly one similar name is defined.
struct MisspeltNames: CauseSource {
  let stack: ObservedStack

  func candidates(for error: IncidentError) -> [Candidate] {
    guard let line = error.line else { return [] }
    let found = (stack.workspace?.setup?.misspellings ?? []).firstResult { name -> Candidate? in
      guard name.service == line.service, let wording = LookupWording(rawValue: name.wording),
        wording.values(in: line.evidence.text)?["name"] == name.wrong
      else { return nil }
      return candidate(for: name, wording, at: line)
    }
    return [found ?? misspeltVariable(behind: line, of: error)].compactMap(\.self)
  }

  /// The variable of the settings that nearly is the one which the code misses.
  ///
  /// An error with the class of a missing setting gets this edit from its own cause.
  private func misspeltVariable(behind line: DecisiveLine, of error: IncidentError) -> Candidate? {
    guard error.failureClass != .settingMissing, let place = line.places.first,
      let replacement = place.replacement, case let missing = stack.faultyVariables(in: line),
      missing.count == 1, missing[0].state == .missing, replacement.contains(missing[0].name),
      var rows = stack.evidence.readFile(place.file)?.splitAtLineFeeds(),
      rows.indices.contains(place.line - 1), rows[place.line - 1].starts(with: place.text.utf8)
    else { return nil }
    let name = missing[0].name
    rows[place.line - 1].replaceSubrange(
      rows[place.line - 1].prefix(place.text.utf8.count).indices, with: replacement.utf8)
    var candidate = Candidate(
      .misspelt, "\(name) is not set, but \(place.location) sets \(place.marked)", link: .named,
      service: line.service, confidence: .likely, failureClass: .settingMissing)
    candidate.cause.objects = [name]
    candidate.quote(line.evidence)
    var correction = FileCorrection("Change \(place.marked) to \(name) in \(place.location)")
    correction.files = [place.file: Array(rows.joined(separator: [0x0A]))]
    correction.needsBuild = false
    candidate.repair = .corrected(correction, service: line.service)
    return candidate
  }

  private func candidate(
    for name: SetupFacts.Misspelling, _ wording: LookupWording, at line: DecisiveLine
  ) -> Candidate {
    var candidate = Candidate(
      .misspelt, "The \(wording.noun) \(name.wrong) is a misspelling of \(name.right)",
      link: .named, service: line.service, confidence: .likely, failureClass: line.failureClass)
    candidate.cause.objects = [name.wrong]
    candidate.quote(line.evidence)
    let locations = name.uses.map { use in "\(use.file):\(use.line)" }
    let action = "Change \(name.wrong) to \(name.right) in \(Phrase.list(locations, max: 4))"
    // The service that sends a task may not be the one that fails.
    let users = name.uses.flatMap(\.services).distinct()
    guard let files = edited(name, wording) else {
      let built = users.filter { service in
        name.uses.contains { use in stack.model.isBuilt(into: service, use.file) }
      }
      candidate.advise(Remedy(action, thenRenewing: users, building: built, in: stack.known))
      return candidate
    }
    var correction = FileCorrection(action)
    (correction.files, correction.otherServices) = (files, users)
    candidate.repair = .corrected(correction, service: line.service)
    return candidate
  }

  /// Nil if a file is not at hand, as in a bundle.
  private func edited(_ name: SetupFacts.Misspelling, _ wording: LookupWording)
    -> [String: [UInt8]]?
  {
    var files: [String: [UInt8]] = [:]
    for use in name.uses {
      guard var rows = (files[use.file] ?? stack.evidence.readFile(use.file))?.splitAtLineFeeds(),
        use.line > 0, use.line <= rows.count,
        let text = String(validating: rows[use.line - 1], as: UTF8.self),
        let corrected = wording.replacing(name.wrong, with: name.right, in: text)
      else { return nil }
      rows[use.line - 1] = ArraySlice(corrected.utf8)
      files[use.file] = Array(rows.joined(separator: [0x0A]))
    }
    return files
  }
}
