import Basics
import Diagnosis
import Findings
package import Redaction

extension TriageReport {
  /// Returns the report without secrets, and without the answer that was decided from its texts.
  ///
  /// All texts are read once to learn the secrets and once to hide them, so that a password that a
  /// setting names is also hidden in the log line that repeats it bare. Ids, kinds and names of
  /// services, nodes and collections stay. A diff keeps what `patch` needs: its context is cut
  /// around secrets; a diff with a secret in a changed line is left out, and a note says so.
  package func hidingSecrets(by redactor: inout Redactor) -> TriageReport {
    // A command must work when it is pasted, so the home folders that it names stay.
    let steps = assessment.remedies.flatMap(\.steps)
    for command in steps.flatMap({ [$0.command, $0.verify] }) + [assessment.nextCheck?.command] {
      redactor.keepUsers(of: command ?? "")
    }
    redactor.keepUsers(of: wayBack?.script ?? "")
    // The placeholders of a model's answer keep their numbers to themselves.
    if let proposal { redactor.learn(proposal.reason + "\n" + (proposal.diff ?? "")) }
    let redaction = ReportRedaction(redactor)
    _ = redaction.redact(self)
    var report = redaction.redact(self)
    redactor = redaction.redactor
    report.redacted = redactor.pseudonyms.counts
    report.isRedacted = true
    return report
  }

  /// Names that must stay readable in a redacted report.
  package var meaningfulNames: Set<String> {
    var names = Set(findings.compactMap { $0.subject?.name })
    for service in topology {
      names.formUnion([service.service, service.container, service.node].compactMap { $0 })
    }
    for cause in assessment.causes { names.formUnion(cause.subjects.map(\.name)) }
    return names
  }
}

/// Redacts all texts of a report, in a fixed order that numbers the pseudonyms.
class ReportRedaction {
  var redactor: Redactor

  init(_ redactor: Redactor) {
    self.redactor = redactor
  }

  func redact(_ report: TriageReport) -> TriageReport {
    var report = report
    update(&report.findings, redact)
    redact(&report.assessment)
    report.answer = Answer(report.assessment)
    update(&report.decisive) { line in
      hide(&line.evidence)
      hide(&line.objects)
      update(&line.places, redact)
      update(&line.also, hide)
    }
    update(&report.code, redact)
    update(&report.instructions) { instruction in
      hide(&instruction.error)
      hide(&instruction.text)
    }
    update(&report.changes, redact)
    update(&report.olderIncidents, redact)
    hide(&report.folder)
    hide(&report.singleLogFile)
    hide(&report.identity.host)
    for service in report.identity.images.keys.sorted() { hide(&report.identity.images[service]) }
    update(&report.unexplained) { line in
      hide(&line.template)
      hide(&line.sample)
    }
    update(&report.selection) { hide(&$0.words) }
    update(&report.activity.rows) { row in
      hide(&row.summary)
      hide(&row.line)
    }
    update(&report.errors.entries, redact)
    hide(&report.notes)
    hide(&report.disclosures)
    update(&report.wayBack) { hide(&$0.script) }
    update(&report.novelty, redact)
    update(&report.topology) { hide(&$0.endpoint) }
    update(&report.cluster, redact)
    update(&report.proposal) { proposal in
      hide(&proposal.reason)
      hide(&proposal.diff)
      hide(&proposal.commands)
      hide(&proposal.warnings)
    }
    update(&report.readings) { update(&$0.rows, hide) }
    update(&report.inputs) { input in
      hide(&input.path)
      hide(&input.note)
    }
    update(&report.coverage) { coverage in
      hide(&coverage.what)
      guard case .notObservable(let why) = coverage.state else { return }
      coverage.state = .notObservable(why: hidden(why))
    }
    for index in report.assessment.remedies.indices {
      report.diffNotes += report.assessment.remedies[index].cutPatch(around: redactor.holdsSecret)
    }
    return report
  }

  private func redact(_ code: inout CodeLocation) {
    hide(&code.error)
    hide(&code.path)
    hide(&code.file)
    hide(&code.text)
  }

  private func redact(_ entry: inout ErrorList.Entry) {
    hide(&entry.sample)
    for index in entry.instances.indices {
      hide(&entry.instances[index].message)
      hide(&entry.instances[index].line)
    }
    redact(&entry.error)
    hide(&entry.work)
    update(&entry.code, redact)
  }

  private func redact(_ error: inout LoggedError) {
    hide(&error.type)
    hide(&error.message)
    hide(&error.outer)
    error.frame = nil
  }

  private func redact(_ change: inout RecentChange) {
    hide(&change.name)
    update(&change.lines) { hide(&$0.text) }
  }

  private func redact(_ sighting: inout Sighting) {
    update(&sighting.line, hide)
    hide(&sighting.place)
    update(&sighting.change, redact)
    update(&sighting.fact) { fact in hide(&fact.text) }
    update(&sighting.loggedCause) { fact in hide(&fact.text) }
    update(&sighting.statedSize) { size in hide(&size) }
  }

  private func redact(_ place: inout Place) {
    hide(&place.file)
    hide(&place.text)
    hide(&place.note)
    hide(&place.replacement)
    // A part of a secret alone is not recognised as one.
    if !place.text.contains(place.marked) {
      (place.marked, place.replacement) = (String(place.text.drop(while: \.isWhitespace)), nil)
    }
  }

  private func redact(_ novelty: inout TriageReport.Novelty) {
    update(&novelty.new) { line in
      hide(&line.template)
      hide(&line.sample)
      update(&line.contents) { content in
        hide(&content.now)
        hide(&content.before)
      }
    }
    update(&novelty.gone) { hide(&$0.template) }
    update(&novelty.changed) { hide(&$0.template) }
  }

  private func redact(_ cluster: inout ClusterMap) {
    update(&cluster.nodes) { node in
      hide(&node.name)
      hide(&node.leader)
      hide(&node.version)
    }
    update(&cluster.shards) { shard in
      hide(&shard.collection)
      hide(&shard.name)
      hide(&shard.nodes)
      hide(&shard.assigned)
    }
    update(&cluster.groups, hide)
  }

  /// Every text passes here, so that a test can find the fields that do not.
  func hidden(_ text: String, named name: String? = nil) -> String {
    name.map { name in redactor.redact(text, named: name) } ?? redactor.redact(text)
  }

  private func hide(_ text: inout String) { text = hidden(text) }
  private func hide(_ text: inout String?) { update(&text, hide) }
  private func hide(_ texts: inout [String]) { update(&texts, hide) }

  private func hide(_ sample: inout Evidence) {
    hide(&sample.source)
    hide(&sample.text)
    update(&sample.around) { around in
      hide(&around.before)
      hide(&around.after)
      hide(&around.marked)
    }
  }

  private func hide(_ lines: inout [LinesAround.Line]) {
    // A secret may span several lines.
    redactor.learn(lines.map(\.text).joined(separator: "\n"))
    update(&lines) { hide(&$0.text) }
  }

  /// Redacts a value that only its name would mark as a secret.
  private func hide(_ value: inout String, named name: String) {
    value = hidden(value, named: name)
  }

  private func redact(_ finding: inout Finding) {
    hide(&finding.title)
    hide(&finding.proves)
    hide(&finding.correction)
    update(&finding.samples, hide)
    for name in finding.values.keys.sorted() {
      update(&finding.values[name, default: []]) { hide(&$0, named: name) }
    }
    update(&finding.subject, hideTenant)
    // Only the diagnosis reads these.
    (finding.fixes, finding.mentions, finding.lastLines) = ([], nil, nil)
  }

  /// Redacts the name of a tenant, which is often an e-mail address.
  private func hideTenant(_ subject: inout Subject) {
    if subject.kind == .tenant { hide(&subject.name) }
  }

  private func redact(_ assessment: inout Assessment) {
    hide(&assessment.judgement.summary)
    update(&assessment.doubts) { doubt in hide(&doubt.judgement.summary) }
    update(&assessment.causes, redact)
    update(&assessment.services) { service in
      hide(&service.why.text)
      hide(&service.notes)
    }
    update(&assessment.ruledOut) { cause in
      hide(&cause.title)
      hide(&cause.because)
    }
    update(&assessment.risks) { risk in
      hide(&risk.explanation)
      if holdsHiddenValue(risk.command) { risk.command = nil }
    }
    update(&assessment.recovered, redact)
    update(&assessment.interruptions, redact)
    update(&assessment.incidents, redact)
    update(&assessment.remedies, redact)
    update(&assessment.timeline) { entry in
      hide(&entry.title)
      update(&entry.subject, hideTenant)
    }
    update(&assessment.onset) { hide(&$0.text) }
    update(&assessment.nextCheck) { hide(&$0.why) }
    if holdsHiddenValue(assessment.nextCheck?.command) { assessment.nextCheck = nil }
    update(&assessment.effects) { effect in
      hide(&effect.text)
      update(&effect.table) { table in
        hide(&table.columns)
        update(&table.rows, hide)
      }
    }
  }

  private func redact(_ incident: inout Incident) {
    hide(&incident.cause.text)
    hide(&incident.collections)
    hide(&incident.ending)
    update(&incident.sighting, redact)
    update(&incident.outage, redact)
  }

  private func redact(_ outage: inout Outage) {
    hide(&outage.route)
    update(&outage.slowWork) { work in hide(&work.route) }
    update(&outage.line) { line in hide(&line.evidence) }
    update(&outage.parts, redact)
  }

  private func redact(_ cause: inout FoundCause) {
    hide(&cause.title)
    hide(&cause.explanation)
    hide(&cause.missing)
    hide(&cause.facts)
    hide(&cause.afterwards)
    hide(&cause.objects)
    update(&cause.places, redact)
    update(&cause.subjects, hideTenant)
    update(&cause.rivals) { hide(&$0.separatedBy) }
  }

  private func redact(_ remedy: inout Remedy) {
    hide(&remedy.title)
    hide(&remedy.caution)
    hide(&remedy.effect.summary)
    update(&remedy.effect.concerns) { hide(&$0.text) }
    update(&remedy.obstacles) { hide(&$0.warning) }
    update(&remedy.steps) { step in
      hide(&step.task)
      hide(&step.why)
      hide(&step.withoutDiff)
      step.operations = []
      if holdsHiddenValue(step.verify) { step.verify = nil }
      guard holdsHiddenValue(step.command) else { return }
      step.command = nil
      step.clusterCalls = nil
      step.why = "Its command contains a hidden secret; --no-redact prints it."
    }
    (remedy.files, remedy.trials) = ([], [])
    update(&remedy.edits, redact)
    update(&remedy.changes) { change in
      let name = change.path.split(separator: ".").last.map(String.init) ?? ""
      update(&change.value) { hide(&$0, named: name) }
    }
    for row in remedy.patch?.rows ?? [] { redactor.learn(row.text) }
  }

  /// Whether redaction would change a command: with a pseudonym in it, it would do something else.
  private func holdsHiddenValue(_ command: String?) -> Bool {
    command.map { hidden($0) != $0 || Placeholder.occurs(in: $0) } ?? false
  }

  /// Compares the redacted lines anew, since a part of a secret alone is not recognised as one.
  private func redact(_ edit: inout Remedy.Edit) {
    hide(&edit.file)
    hide(&edit.note)
    hide(&edit.text)
    guard let replacement = edit.replacement else { return hide(&edit.new) }
    edit = Remedy.Edit(
      file: edit.file, line: edit.line, text: edit.text, replacement: hidden(replacement),
      note: edit.note)
  }
}

private func update<Value>(_ values: inout [Value], _ change: (inout Value) -> Void) {
  for index in values.indices { change(&values[index]) }
}

private func update<Value>(_ value: inout Value?, _ change: (inout Value) -> Void) {
  guard var present = value else { return }
  change(&present)
  value = present
}
