import ComposeChecks
import ComposeFile
import Findings
import StackModel

/// Detects values that the server cannot parse, or interprets unexpectedly.
extension ClusterChecks {
  var nodeValues: [Finding] {
    cluster.nodes.flatMap { node in
      WeaviateVariables.all.flatMap { row -> [Finding] in
        guard let kind = row.kind else { return [] }
        return row.names.compactMap { invalid($0, kind, node) ?? misread($0, kind, node) }
      } + [ignored(node)].compactMap { $0 }
    }
  }

  /// Detects a number that the server cannot read: `RAFT_ELECTION_TIMEOUT: 5s`.
  private func invalid(_ name: String, _ kind: WeaviateVariables.Kind, _ node: WeaviateNode)
    -> Finding?
  {
    // An empty value selects the default, except for a port.
    guard let variable = node.service[environment: name], !variable.value.isEmpty || kind == .port,
      !node.ignores(name)
    else { return nil }
    let number = Int(variable.value) ?? -1
    let problem: String
    switch kind {
    case .port where !(1...65_535).contains(number): problem = "no port"
    case .port where number < 1024 && node.has(.validatedAddresses) == true:
      problem = "below 1024, which this release refuses"
    case .positive where number <= 0: problem = "not a positive number"
    case .number where Int(variable.value) == nil: problem = "not a number"
    case .percentage where !(0...100).contains(number): problem = "no percentage"
    default: return nil
    }
    return CheckRule("compose/weaviate/env-value-invalid").finding(
      .error, node.service, "\(name) is \"\(variable.value)\": \(problem)",
      at: [variable.evidence], values: ["variable": [name], "value": [variable.value]],
      fixes: [.environment(node.service.name, name, nil)])
  }

  /// Detects a switch that the server reads the other way round: `AUTOSCHEMA_ENABLED: no`.
  private func misread(_ name: String, _ kind: WeaviateVariables.Kind, _ node: WeaviateNode)
    -> Finding?
  {
    guard let setting = node.setting(name) else { return nil }
    let word = setting.text.lowercased()
    let silently = "switch it on; nothing is logged about other values."
    let proves: String
    switch kind {
    case .switch where ["yes", "y", "t", "true ", " true", "\"true\"", "'true'"].contains(word):
      proves = "Only on, enabled, 1 or true \(silently)"
    case .onByTrue where setting.text != "true" && (setting.isTrue || word == "yes"):
      proves = "Only the word true \(silently)"
    case .autoSchema where ["no", "off", "0", "n", "disabled"].contains(word):
      proves = "Only the word false switches auto-schema off."
    default: return nil
    }
    let isMeantOn = kind != .autoSchema
    return CheckRule("compose/weaviate/boolean-not-read").finding(
      .warning, node.service,
      "\(name) is \"\(setting.text)\", which \(isMeantOn ? "is read as no" : "leaves it on")",
      proves: proves, at: [setting.evidence], values: ["variable": [name]],
      fixes: [node.change(name, to: "\(isMeantOn)")])
  }

  private func ignored(_ node: WeaviateNode) -> Finding? {
    let present = node.ignoredSettings
    guard let version = node.version, let first = present.first else { return nil }
    return CheckRule("compose/weaviate/ignored-variable").finding(
      .info, node.service,
      "\(present.prefix(3).map(\.variable).joined(separator: ", ")) has no effect on \(version)",
      at: [first.evidence],
      values: ["variable": present.map(\.variable)])
  }
}
