import Basics
import Diagnosis
import Findings
import JSON
package import ReportModel

/// Writes causes and risks as SARIF 2.1.0, for code scanning.
///
/// A result's primary location is its compose line, if known, because that file is in the
/// repository; log lines are related locations. GitHub reads at most 25,000 results, far more than
/// a report has.
package struct SARIFRenderer: Sendable {
  private static let maxLocations = 100

  package init() {}

  /// Returns the log as indented JSON, ending with a line break.
  package func render(_ report: TriageReport) -> String {
    // GitHub refuses a whole file for one result without a location; the run has the verdict too.
    let problems = report.problems.filter { $0.id != Problem.verdictID || !$0.locations.isEmpty }
    let rules = problems.distinct(by: \.id)
    let run: KeyValuePairs<String, JSONOutput> = [
      "tool": .members([
        "driver": .members([
          "name": .string("logtriage"), "version": .string(report.toolVersion),
          "rules": .array(rules.map(rule)),
        ])
      ]),
      "columnKind": .string("unicodeCodePoints"),
      "originalUriBaseIds": .members([
        "SRCROOT": .members([
          "description": .members(["text": .string("the folder that was analysed")])
        ])
      ]),
      "results": .array(problems.map { result($0, rules: rules) }),
      "properties": .members([
        "verdict": .string(report.assessment.verdict.rawValue),
        "patterns": .string(report.patternsDigest), "redacted": .bool(report.isRedacted),
      ]),
    ]
    return JSONOutput.members([
      "$schema": .string("https://json.schemastore.org/sarif-2.1.0.json"),
      "version": .string("2.1.0"),
      "runs": .array([.object(run.map { ($0.key, $0.value) } + invocations(of: report))]),
    ]).indented
  }

  /// The disclosures, which have no location and so cannot be results.
  private func invocations(of report: TriageReport) -> [(key: String, value: JSONOutput)] {
    guard !report.disclosures.isEmpty else { return [] }
    let notifications = report.disclosures.map { text in
      JSONOutput.members(["level": "warning", "message": message(text)])
    }
    let invocation = JSONOutput.members([
      "executionSuccessful": .bool(true), "toolConfigurationNotifications": .array(notifications),
    ])
    return [("invocations", .array([invocation]))]
  }

  private func rule(_ problem: Problem) -> JSONOutput {
    .members([
      "id": .string(problem.id),
      "shortDescription": message(problem.title),
      "defaultConfiguration": .members(["level": .string(problem.level.rawValue)]),
    ])
  }

  private func result(_ problem: Problem, rules: [Problem]) -> JSONOutput {
    let locations = problem.locations
    let primary = locations.first { $0.isCompose }?.evidence ?? locations.first?.evidence
    // SARIF 2.1.0 section 3.27.22: no two related locations are alike.
    let related = locations.map(\.evidence).filter { $0 != primary }
      .distinct { "\($0.location)\n\($0.text)" }.prefix(Self.maxLocations)
    let index = rules.firstIndex { $0.id == problem.id } ?? 0
    let identity = [problem.id, primary?.source ?? ""] + problem.subjects.map(\.name)
    let fingerprint = FNV.hash(identity.joined(separator: "\u{0}").utf8)
    return .members([
      "ruleId": .string(problem.id),
      "ruleIndex": .integer(index),
      "level": .string(problem.level.rawValue),
      "message": message(problem.text),
      "locations": .array(primary.map { [location($0, problem.subjects)] } ?? []),
      "relatedLocations": .array(related.map { location($0, []) }),
      "partialFingerprints": .members(["logtriage/v1": .string(String(fingerprint, radix: 16))]),
      "properties": .members(problem.properties),
    ])
  }

  private func location(_ evidence: Evidence, _ subjects: [Subject]) -> JSONOutput {
    let file = JSONOutput.members([
      "uri": .string(Self.uri(evidence.source)), "uriBaseId": "SRCROOT",
    ])
    var physical: [(key: String, value: JSONOutput)] = [("artifactLocation", file)]
    if let line = evidence.line, line > 0 {
      physical.append(("region", .members(["startLine": .integer(line)])))
    }
    var members: [(key: String, value: JSONOutput)] = [("physicalLocation", .object(physical))]
    let logical = subjects.map {
      JSONOutput.members([
        "name": .string($0.name), "fullyQualifiedName": .string("\($0.kind.rawValue)/\($0.name)"),
      ])
    }
    if !logical.isEmpty { members.append(("logicalLocations", .array(logical))) }
    if !evidence.text.isEmpty { members.append(("message", message(evidence.text))) }
    return .object(members)
  }

  private func message(_ text: String) -> JSONOutput {
    .members(["text": .string(text.isEmpty ? "(no text)" : Self.withoutLinks(text))])
  }

  /// Escapes the brackets of a text that may have a link, `[text](target)`; see section 3.11.6.
  ///
  /// Viewers show the backslashes of other texts, so those stay as they are.
  private static func withoutLinks(_ text: String) -> String {
    guard text.utf8.contains("](".utf8) else { return text }
    let escaped = text.utf8.flatMap { byte in
      "\\[]".utf8.contains(byte) ? [UInt8(ascii: "\\"), byte] : [byte]
    }
    return String(decoding: escaped, as: UTF8.self)
  }

  /// A relative reference with forward slashes; other bytes than unreserved ones are encoded.
  private static func uri(_ path: String) -> String {
    path.unicodeScalars.split(omittingEmptySubsequences: false) { $0 == "/" || $0 == "\\" }
      .map { part in String(part).percentEncoded }.joined(separator: "/")
  }
}
