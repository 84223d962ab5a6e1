import Basics
import YAML

/// Parses the `remedy` and `next-check` keys of a cause file.
extension CauseFile {
  func check(_ node: YAMLNode) throws(CauseFileError) -> Cause.Check {
    try allow(node, ["command", "why"])
    return Cause.Check(
      command: Self.withPlaceholders(try required(node, "command")), why: try required(node, "why"))
  }

  func remedy(_ node: YAMLNode) throws(CauseFileError) -> Cause.RemedyPlan {
    try allow(node, ["title", "danger", "apply-fixes-of", "limit", "steps"])
    var plan = Cause.RemedyPlan(
      title: try required(node, "title"), danger: try passages(node["danger"]),
      fixesOf: strings(node["apply-fixes-of"]), steps: try steps(node["steps"]))
    if let limit = node["limit"] {
      try allow(limit, ["of", "setting", "to", "block"])
      plan.limit = Cause.Limit(
        product: try required(limit, "of"), setting: try required(limit, "setting"),
        value: try required(limit, "to"), block: limit["block"]?.text)
    }
    return plan
  }

  private func steps(_ node: YAMLNode?) throws(CauseFileError) -> [StepTemplate] {
    try list(node).map(step)
  }

  private static let stepKeys = [
    "do", "why", "command", "check", "expect", "verify", "set", "of", "for-each", "otherwise",
    "when", "unless", "versions", "optional", "operation", "with",
    // Older files have it; no `command` is automatic.
    "automatic",
  ]

  private func step(_ node: YAMLNode) throws(CauseFileError) -> StepTemplate {
    if let text = node.text { return StepTemplate(text) }
    try allow(node, Self.stepKeys)
    var step = StepTemplate(try required(node, "do"))
    step.why = node["why"]?.text
    step.command = node["command"]?.text.map(Self.withPlaceholders)
    step.check = node["check"]?.text
    step.expected = node["expect"]?.text ?? node["verify"]?.text
    step.settings = try node["set"].map(settings)
    step.owner = node["of"]?.text
    step.list = node["for-each"]?.text
    step.otherwise = try node["otherwise"].map { node throws(CauseFileError) in
      if case .sequence = node.content { return try steps(node) }
      return [try self.step(node)]
    }
    step.operation = try operation(node)
    step.isOptional = node["optional"]?.text == "true"
    step.condition = try condition(node)
    return step
  }

  private func operation(_ step: YAMLNode) throws(CauseFileError) -> OperationTemplate? {
    guard let node = step["operation"] else { return nil }
    guard let name = node.text.flatMap(OperationTemplate.Name.init) else {
      let names = OperationTemplate.Name.allCases.map(\.rawValue).joined(separator: ", ")
      throw error(at: node, "expected one of \(names)")
    }
    let operation = OperationTemplate(name: name, arguments: strings(step["with"]))
    guard operation.hasValidArguments else {
      throw error(at: node, "`with` has the wrong number of arguments for \(name.rawValue)")
    }
    guard step["command"] == nil else {
      throw error(at: node, "a step has an operation or a command, not both")
    }
    return operation
  }

  /// Parses setting paths below the service with their values; null removes a setting.
  private func settings(_ node: YAMLNode) throws(CauseFileError) -> [StepTemplate.Setting] {
    guard case .mapping(let entries) = node.content else {
      throw error(at: node, "expected settings: `{shm_size: 256m}`")
    }
    return try entries.map { entry throws(CauseFileError) in
      guard let path = entry.key.text, entry.value.isNull || entry.value.text != nil else {
        throw error(at: entry.key, "write the value as a text, in quotes")
      }
      return StepTemplate.Setting(path: path, value: entry.value.isNull ? nil : entry.value.text)
    }
  }

  /// Rewrites the older placeholders `CONTAINER` and `SERVICE` as `{container}` and `{service}`,
  /// and the spelled-out form of `{up-all}`.
  private static func withPlaceholders(_ command: String) -> String {
    if command == "{compose} up -d" { return "{up-all}" }
    // Few commands have these words, and the search by characters is slow.
    guard command.containsBytes(of: "CONTAINER") || command.containsBytes(of: "SERVICE")
    else { return command }
    var result = ""
    var word = ""
    for character in command + "\n" {
      if character.isLetter || character.isNumber || "_-".contains(character) {
        word.append(character)
      } else {
        let isName = result.last != "$" && result.last != "{"
        result +=
          isName ? ["CONTAINER": "{container}", "SERVICE": "{service}"][word] ?? word : word
        result.append(character)
        word = ""
      }
    }
    return String(result.dropLast())
  }
}
