import Findings
import LogStream
import Matching
import YAML

extension RuleReader {
  private static let units: [String: Double] = ["ns": 1e-9, "us": 1e-6, "ms": 1e-3, "s": 1]

  /// Reads one item of `formats`; nil if it has a problem.
  mutating func format(_ node: YAMLNode) -> LogFormat? {
    let earlierProblems = problems.count
    checkKeys(
      node, ["match", "fields", "unit", "outcome", "level", "category", "step", "examples"],
      of: "a format")
    var format = LogFormat(file: file)
    for template in node["match"].map({ templates($0, "match", minLiteral: 4) }) ?? [] {
      let parts = template.placeholders.map { $0.name.isEmpty ? nil : part($0.name, at: node.line) }
      format.match.append((template, parts))
    }
    for entry in node["fields"]?.entries ?? [] {
      guard let part = part(entry.key.text ?? "", at: entry.key.line) else { continue }
      format.fields.append((part, text(entry.value, "fields") ?? ""))
    }
    if node["match"] == nil, format.fields.isEmpty { report(node.line, "add match or fields") }
    if let unit = node["unit"] {
      format.unit = Self.units[unit.text ?? ""]
      if format.unit == nil { report(unit.line, "unit: ns, us, ms or s") }
    }
    format.outcome = node["outcome"].flatMap { choice($0, "outcome", of: WorkOutcome.allCases) }
    format.level = node["level"].flatMap { choice($0, "level", of: Level.allCases) }
    format.category = node["category"].flatMap { choice($0, "category", of: WorkCategory.allCases) }
    if let step = node["step"] {
      format.isStep = step.text == "true"
      if !format.isStep, step.text != "false" { report(step.line, "step: true or false") }
    }
    for example in node["examples"]?.items ?? [] {
      let lines = example["line"]?.texts ?? []
      let values = example["gives"]?.entries.map { ($0.key.text ?? "", $0.value.text ?? "") } ?? []
      if lines.isEmpty || values.isEmpty { report(example.line, "an example has line and gives") }
      format.examples.append((lines, values, example.line))
    }
    return problems.count == earlierProblems ? format : nil
  }

  private mutating func part(_ name: String, at line: Int) -> LogFormat.Part? {
    if let part = LogFormat.Part(rawValue: name) { return part }
    let names = LogFormat.Part.allCases.map(\.rawValue).joined(separator: ", ")
    report(line, "\"\(name)\" is none of \(names)")
    return nil
  }
}
