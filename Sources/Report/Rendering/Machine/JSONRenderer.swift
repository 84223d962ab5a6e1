import Basics
import Diagnosis
import Findings
import JSON
package import ReportModel

/// Writes the report for programs: one object, schema `logtriage.report/1`.
///
/// The same report gives the same bytes.
package struct JSONRenderer: Sendable {
  /// The JSON Schema of the report: the text of `report.schema.json`.
  package static var jsonSchema: String {
    String(decoding: PackageResources.report_schema_json, as: UTF8.self)
  }

  package init() {}

  /// Returns the object as indented text, ending with a line break.
  package func render(_ report: TriageReport) -> String {
    let assessment = report.assessment
    let errors = Dictionary(grouping: report.errors.entries, by: \.service)
    let outages = JSONOutages(story: report.answer.story)
    let object: JSONOutput = .members([
      "schema": "logtriage.report/1",
      "tool": .object(tool(report)),
      "verdict": .string(assessment.verdict.rawValue),
      "headline": .string(report.answer.headline),
      "summary": .string(([assessment.summary] + report.disclosures).joined(separator: " ")),
      "services": .array(assessment.services.map { service($0, errors[$0.name] ?? []) }),
      "incidents": .array(assessment.incidents.flatMap(\.byFault).map(outages.incident)),
      "causes": .array(assessment.causes.map(cause)),
      "decisive": .array(report.decisive.map(decisive)),
      "code": .array(report.code.map(JSONWorkspace.code)),
      "work": .array(report.errors.work.map(work)),
      "otherWork": otherWork(report.errors.otherWork),
      "errors": .array(report.errors.entries.map(error)),
      "errorsOmitted": .integer(report.errors.omitted),
      "changes": .array(report.changes.map(JSONWorkspace.change)),
      "ruledOut": .array(assessment.ruledOut.map(ruledOut)),
      "risks": .array(assessment.risks.map(risk)),
      "recovered": .array(assessment.recovered.map(outages.recovered)),
      "interruptions": .array(
        assessment.interruptions.compactMap(\.outage).map(JSONOutages.interruption)),
      "remedies": .array(assessment.remedies.map(remedy)),
      "untriedProposal": report.proposal?.json ?? .null,
      "nextCheck": assessment.nextCheck.map(nextCheck) ?? .null,
      "nextStep": report.answer.faults.first?.step.map { step in
        .members(["text": .string(step.text), "command": .optional(step.command)])
      } ?? .null,
      "readings": report.readings.map(table) ?? .null,
      "effects": .array(assessment.effects.map(effect)),
      "onset": assessment.onset.map(onset) ?? .null,
      "timeline": .array(assessment.timeline.map(step)),
      "findings": .array(report.groups.map(finding)),
      "unexplained": .array(report.unexplained.map(unexplained)),
      "troubles": .array(report.activity.rows.compactMap(JSONOutages.troubles)),
      "activity": .array(
        report.activity.rows.map { JSONOutages.activity($0, since: report.activity.since) }),
      "selection": report.selection.map(selection) ?? .null,
      "novelty": report.novelty.map(novelty) ?? .null,
      "cluster": report.cluster.map(JSONClusterMap.value) ?? .null,
      "topology": .array(report.topology.map(identity)),
      "coverage": .array(report.coverage.map(coverage)),
      "inputs": .array(report.inputs.map(input)),
      "redaction": .members([
        "enabled": .bool(report.isRedacted),
        "kinds": .object(
          report.redacted.sorted { $0.key < $1.key }.map { ($0.key, .integer($0.value)) }),
        "notes": .strings(
          report.disclosures + report.notes + report.diffNotes
            + [report.wayBack?.line].compactMap(\.self)),
      ]),
    ])
    return object.indented
  }

  private func tool(_ report: TriageReport) -> [(key: String, value: JSONOutput)] {
    [
      ("name", .string("logtriage")), ("version", .string(report.toolVersion)),
      ("patterns", .string(report.patternsDigest)),
    ] + (report.madeAt.map { [("made", .string($0))] } ?? [])
  }
}

extension JSONRenderer {
  private func service(_ service: ServiceStatus, _ errors: [ErrorList.Entry]) -> JSONOutput {
    .members([
      "name": .string(service.name), "state": .string(service.state.rawValue),
      "reason": .string(service.reason), "since": .time(service.since),
      "rule": .string(service.rule), "dependsOn": .strings(service.dependsOn),
      "notes": .strings(notes(on: errors) + service.notes),
    ])
  }

  private func cause(_ cause: FoundCause) -> JSONOutput {
    .members([
      "id": .string(cause.id),
      "confidence": .string(cause.confidence.rawValue),
      "title": .string(cause.title),
      "explanation": .string(
        ([cause.explanation] + cause.facts).filter { !$0.isEmpty }.joined(separator: " ")),
      "class": .optional(cause.failureClass?.rawValue),
      "objects": .strings(cause.objects),
      "places": Self.places(cause.places),
      "service": .optional(cause.service),
      "incident": .optional(cause.incident),
      "guess": .bool(false),
      "subjects": .array(cause.subjects.map(JSONOutput.subject)),
      "first": .time(cause.first),
      "last": .time(cause.last),
      "for": .strings(cause.supporting),
      "against": .strings(cause.absent.map { "absent: " + $0 }),
      "missing": .strings(cause.missing),
      "leadsTo": .strings(cause.leadsTo),
      "rivals": .array(
        cause.rivals.map {
          .members(["id": .string($0.id), "separatedBy": .string($0.separatedBy)])
        }),
    ])
  }

  private func decisive(_ line: DecisiveLine) -> JSONOutput {
    let also = line.also.map {
      JSONOutput.members([
        "source": .string($0.source), "line": .optional(integer: $0.line), "text": .string($0.text),
      ])
    }
    return .object(
      [("service", .string(line.service))] + quote(line.evidence) + [
        ("class", .optional(line.failureClass?.rawValue)), ("objects", .strings(line.objects)),
        ("also", .array(also)), ("places", Self.places(line.places)),
      ] + around(line.evidence))
  }

  private static func places(_ places: [Place]) -> JSONOutput {
    .array(
      places.map { place in
        .members([
          "file": .string(place.file), "line": .integer(place.line), "text": .string(place.text),
          "marked": .string(place.marked), "note": .string(place.note),
          "wrong": .bool(place.isWrong),
          "replacement": .optional(place.replacement),
        ])
      })
  }

  private func ruledOut(_ cause: RuledOutCause) -> JSONOutput {
    .members([
      "id": .string(cause.id), "title": .string(cause.title), "because": .string(cause.because),
      "evidence": .strings(cause.evidence),
    ])
  }

  private func risk(_ risk: Risk) -> JSONOutput {
    .members([
      "id": .string(risk.id), "explanation": .string(risk.explanation),
      "evidence": .strings(risk.evidence), "command": .optional(risk.command),
    ])
  }

  private func remedy(_ remedy: Remedy) -> JSONOutput {
    .members([
      "cause": .string(remedy.cause),
      "title": .string(remedy.title),
      "danger": .optional(remedy.danger),
      "note": .optional(remedy.note),
      "steps": .array(
        remedy.steps.map {
          .members([
            "do": .string($0.action), "why": .optional($0.why), "command": .optional($0.command),
            "verify": .optional($0.verify),
          ])
        }),
      "patch": .optional(remedy.patch?.text),
      "file": .optional(remedy.file),
      "effect": .string(remedy.effect.kind.rawValue),
      "automatic": .bool(remedy.isAutomatic),
      "hint": .bool(remedy.isHint),
      "edits": .array(
        remedy.edits.map {
          .members([
            "file": .string($0.file), "line": .integer($0.line), "text": .string($0.text),
            "old": .string($0.old), "new": .string($0.new), "note": .string($0.note),
          ])
        }),
      "changes": .array(
        remedy.changes.map {
          .members([
            "service": .string($0.service), "path": .string($0.path), "value": .optional($0.value),
          ])
        }),
    ])
  }

  private func nextCheck(_ check: NextCheck) -> JSONOutput {
    .members([
      "command": .string(check.command), "separates": .strings(check.separates),
      "why": .string(check.why),
    ])
  }

  private func onset(_ onset: Onset) -> JSONOutput {
    .members([
      "firstLoud": .string(onset.firstError), "role": .string(onset.role.rawValue),
      "text": .string(onset.text),
    ])
  }

  private func step(_ entry: TimelineEntry) -> JSONOutput {
    .members([
      "first": .time(entry.first), "last": .time(entry.last), "finding": .string(entry.finding),
      "title": .string(entry.title), "subject": .subject(entry.subject),
      "severity": .string(entry.severity.rawValue), "count": .integer(entry.count),
      "role": .string(entry.role.rawValue),
    ])
  }

  private func selection(_ selection: SelectionSummary) -> JSONOutput {
    .members([
      "since": .time(selection.since), "until": .time(selection.until),
      "services": .strings(selection.services), "words": .strings(selection.words),
      "records": .integer(selection.records), "otherRecords": .integer(selection.otherRecords),
      "otherServices": .strings(selection.otherServices),
    ])
  }

  private func effect(_ effect: Effect) -> JSONOutput {
    .members([
      "text": .string(effect.text),
      "table": effect.table.map(table) ?? .null,
    ])
  }

  private func table(_ table: Effect.Table) -> JSONOutput {
    .members([
      "columns": .strings(table.columns), "rows": .array(table.rows.map(JSONOutput.strings)),
    ])
  }

  private func finding(_ group: FindingGroup) -> JSONOutput {
    .members([
      "id": .string(group.id),
      "kind": .string(group.kind.rawValue),
      "severity": .string(group.severity.rawValue),
      "title": .string(group.title),
      "proves": .string(group.proves),
      "count": .integer(group.count),
      "first": .time(group.first),
      "last": .time(group.last),
      "subjects": .array(group.subjects.map(JSONOutput.subject)),
      "values": .object(
        group.values.sorted { $0.key < $1.key }.map { ($0.key, .strings($0.value)) }),
      "samples": .array(group.samples.map(sample)),
      "perSubject": .array(
        group.findings.map {
          .members([
            "subject": .subject($0.subject), "count": .integer($0.count),
            "first": .time($0.first), "last": .time($0.last),
          ])
        }),
    ])
  }

  private func novelty(_ novelty: TriageReport.Novelty) -> JSONOutput {
    func changes(_ list: [TriageReport.Novelty.Change]) -> JSONOutput {
      .array(
        list.map { change in
          .members([
            "template": .string(change.template), "before": .integer(change.before),
            "now": .integer(change.now), "rateBefore": .number(change.rateBefore),
            "rateNow": .number(change.rateNow),
          ])
        })
    }
    return .members([
      "records": .integer(novelty.messages), "baselineRecords": .integer(novelty.baseline),
      "newInAll": .integer(novelty.newInAll),
      "otherContentsInAll": .integer(novelty.otherContentsInAll),
      "new": .array(
        novelty.new.map { line in
          .members([
            "template": .string(line.template), "count": .integer(line.count),
            "severity": .string(line.severity.rawValue), "services": .strings(line.services),
            "unexplained": .bool(line.isUnexplained), "sample": sample(line.sample),
            "contents": .array(
              line.contents.map { content in
                .members([
                  "field": .string(content.field), "now": .strings(content.now),
                  "before": .strings(content.before),
                ])
              }),
          ])
        }),
      "gone": changes(novelty.gone), "changed": changes(novelty.changed),
    ])
  }

  private func unexplained(_ item: TriageReport.Unexplained) -> JSONOutput {
    .members([
      "template": .string(item.template), "count": .integer(item.count),
      "severity": .string(item.severity.rawValue), "sample": sample(item.sample),
    ])
  }

  private func identity(_ service: ServiceIdentity) -> JSONOutput {
    .members([
      "service": .string(service.service), "container": .optional(service.container),
      "node": .optional(service.node), "endpoint": .optional(service.endpoint),
      "knownBy": .strings(service.knownBy),
    ])
  }

  private func coverage(_ coverage: Coverage) -> JSONOutput {
    .members([
      "what": .string(coverage.what), "state": .string(coverage.state.name),
      "why": .optional(coverage.state.reason),
    ])
  }

  private func input(_ input: InputSummary) -> JSONOutput {
    .members([
      "path": .string(input.path), "format": .string(input.format), "bytes": .integer(input.bytes),
      "lines": .integer(input.lines), "records": .integer(input.records),
      "skipped": .array(input.skipped.map(region)), "damaged": .array(input.damaged.map(region)),
      "used": .bool(input.used), "note": .optional(input.note),
    ])
  }

  private func region(_ region: InputSummary.Region) -> JSONOutput {
    .members([
      "offset": .integer(region.offset), "bytes": .integer(region.bytes),
      "why": .string(region.why),
    ])
  }

  func sample(_ evidence: Evidence) -> JSONOutput {
    .object(quote(evidence) + around(evidence))
  }

  private func quote(_ evidence: Evidence) -> [(key: String, value: JSONOutput)] {
    [
      ("source", .string(evidence.source)), ("line", .optional(integer: evidence.line)),
      ("time", .time(evidence.time)), ("text", .string(evidence.text)),
    ]
  }

  /// The context lines of a quote, if requested.
  private func around(_ evidence: Evidence) -> [(key: String, value: JSONOutput)] {
    guard let around = evidence.around else { return [] }
    func lines(_ lines: [LinesAround.Line]) -> JSONOutput {
      .array(
        lines.map { .members(["line": .integer($0.number), "text": .string($0.text)]) })
    }
    return [("before", lines(around.before)), ("after", lines(around.after))]
  }
}

extension JSONOutput {
  static func optional(integer: Int?) -> JSONOutput { integer.map(JSONOutput.integer) ?? .null }

  static func time(_ time: Timestamp?) -> JSONOutput { .optional(time?.description) }

  static func subject(_ subject: Subject?) -> JSONOutput {
    subject.map { .members(["kind": .string($0.kind.rawValue), "name": .string($0.name)]) } ?? .null
  }
}
