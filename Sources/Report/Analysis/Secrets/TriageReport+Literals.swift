import Basics
import Diagnosis
import Findings
import Intake
import Redaction
import ReportModel

extension TriageReport {
  /// Teaches a redactor for other people what the errors show anyway; this precedes all files.
  func learnErrors(into redactor: inout Redactor) {
    guard redactor.hidesAddresses else { return }
    var literals = redactor.literals ?? HiddenLiterals(.builtIn)
    literals.hidesUnlabelledKeys = true
    let logged = findings.filter { finding in finding.kind != .compose }.flatMap(\.samples)
    let quoted = decisive.flatMap { line in [line.evidence] + line.also }
    let texts = (quoted + errors.entries.map(\.sample) + logged).map(\.text)
    for text in errors.entries.map(\.error.text) + texts { literals.add(errors: Array(text.utf8)) }
    for text in meaningfulNames + inputs.map(\.path) { literals.keep(wordsOf: text) }
    // A command must work when it is pasted, so the ids that it names stay.
    let steps = assessment.remedies.flatMap(\.steps)
    let commands =
      steps.flatMap { step in [step.command, step.verify] } + assessment.risks.map(\.command)
    for command in (commands + [assessment.nextCheck?.command]).compactMap(\.self) {
      for id in command.split(whereSeparator: { !$0.isHexDigit }) where id.count == Self.idDigits {
        literals.keep(wordsOf: String(id))
      }
    }
    redactor.literals = literals
  }

  /// Teaches a redactor for other people the literals of every line that the report has of a file.
  func learnLiterals(into redactor: inout Redactor) {
    learnErrors(into: &redactor)
    guard redactor.hidesAddresses, var literals = redactor.literals else { return }
    defer { redactor.literals = literals }
    let (edits, files) = (
      assessment.remedies.flatMap(\.edits), assessment.remedies.flatMap(\.files)
    )
    let places = decisive.flatMap(\.places) + assessment.causes.flatMap(\.places)
    for file in files { literals.add(file: file.path, file.before) }
    for place in places { literals.add(line: place.text, ofFile: place.file) }
    for edit in edits { literals.add(line: edit.text, ofFile: edit.file) }
    for place in code + errors.entries.compactMap(\.code) {
      literals.add(line: place.text ?? "", ofFile: place.file ?? place.path)
    }
    for change in changes { literals.add(change) }
    let incidents =
      assessment.incidents + assessment.recovered + assessment.interruptions + olderIncidents
    for sighting in incidents.compactMap(\.sighting) { literals.add(sighting) }
    let added = assessment.remedies.flatMap { remedy in remedy.patch?.rows ?? [] }.map(\.text)
    for line in places.compactMap(\.replacement) + edits.compactMap(\.replacement) + added {
      literals.add(proposed: Array(line.utf8))
    }
  }

  /// The length of the id of a container, an image or a volume.
  private static let idDigits = 64
}

extension BundleReading {
  /// Teaches a redactor for other people the literals of the input's own files.
  func learnLiterals(into redactor: inout Redactor) {
    outcome.report.learnErrors(into: &redactor)
    guard redactor.hidesAddresses, case let files = intake.projectTexts, !files.isEmpty else {
      return
    }
    let evidence = EvidenceReader(intake).evidence().0
    redactor.literals?.keep(evidence.writtenProject) { path in
      evidence.readFile(path).map { bytes in String(decoding: bytes, as: UTF8.self) }
    }
    for (file, bytes) in files where !file.isSecret {
      redactor.literals?.add(file: file.path, bytes)
    }
  }
}
