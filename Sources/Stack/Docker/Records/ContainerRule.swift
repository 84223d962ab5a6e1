import BuiltInPatterns
package import Findings
import YAML

/// A row of `container-findings.yaml` or `start-failures.yaml` in `Patterns/tables`.
package struct ContainerRule: Sendable {
  package let severity: Severity
  package let title: String

  /// By the id of the finding without `container/`; a row without a severity is an error.
  package static let named: [String: ContainerRule] = ["container-findings", "start-failures"]
    .flatMap(BuiltInPatterns.table).reduce(into: [:]) { rules, row in
      let severity = row["severity"]?.text.flatMap(Severity.init(rawValue:)) ?? .error
      rules[row["id"]?.text ?? ""] = Self(severity: severity, title: row["title"]?.text ?? "")
    }
}

extension Finding {
  /// The finding `container/NAME`, with the severity and, by default, the title of its rule.
  package init(
    container name: String, title: String? = nil, subject: Subject? = nil, count: Int = 1,
    first: Timestamp? = nil, last: Timestamp? = nil, samples: [Evidence],
    values: [String: [String]] = [:], fixes: [SettingChange] = []
  ) {
    let rule = ContainerRule.named[name]
    assert(rule != nil, "\(name) is not in container-findings.yaml")
    self.init(
      id: "container/" + name, kind: .container, severity: rule?.severity ?? .warning,
      title: title ?? rule?.title ?? name, subject: subject, count: count, first: first, last: last,
      samples: samples, values: values, fixes: fixes)
  }
}
