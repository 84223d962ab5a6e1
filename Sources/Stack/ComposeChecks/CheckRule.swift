import YAML
import BuiltInPatterns
package import ComposeFile
package import Findings
import StackModel

/// A stable id of a compose check with what it means.
package struct CheckRule: Hashable, Sendable {
  /// `compose/…`; causes and reports refer to it, so it never changes its meaning.
  package let id: String
  /// What is wrong when it is reported, in one sentence.
  package let summary: String
  /// What follows from the fault, unless the check words that itself.
  private let proves: String

  /// The rows of `Patterns/tables/compose-checks.yaml`.
  package static let listed: [CheckRule] = BuiltInPatterns.table("compose-checks").map { row in
    CheckRule(
      row["id"]?.text ?? "", row["summary"]?.text ?? "", proves: row["proves"]?.text ?? "")
  }

  /// The listed rule of this id.
  ///
  /// - Precondition: The table has the id. Pass a constant, never text of the input.
  package init(_ id: String) {
    guard let rule = Self.listed.first(where: { $0.id == id }) else {
      preconditionFailure("\(id) is not in Patterns/tables/compose-checks.yaml")
    }
    self = rule
  }

  package init(_ id: String, _ summary: String, proves: String = "") {
    self.id = id
    self.summary = summary
    self.proves = proves
  }

  /// A finding of this rule about one service; without evidence it points at the service's key.
  ///
  /// Nil items of `evidence` and `fixes` are left out. A `correction` is shown after `proves`, too.
  package func finding(
    _ severity: Severity, _ service: ComposeService, _ title: String, proves: String? = nil,
    correction: String? = nil, at evidence: [Evidence?] = [], values: [String: [String]] = [:],
    fixes: [SettingChange?] = []
  ) -> Finding {
    let samples = evidence.compactMap { $0 }
    let explanation = (proves ?? self.proves) + (correction.map { " " + $0 } ?? "")
    var finding = Finding(
      id: id, kind: .compose, severity: severity, title: title, proves: explanation,
      subject: .service(service.name), samples: samples.isEmpty ? [service.evidence] : samples,
      values: values, fixes: fixes.compactMap { $0 })
    finding.correction = correction
    return finding
  }
}
