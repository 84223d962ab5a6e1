extension ServiceDecoder {
  mutating func decodeRelations(_ node: ComposeNode, _ service: inout ComposeService) {
    for entry in node["depends_on"]?.entries ?? [] {
      let written = entry.value["condition"]?.text ?? "service_started"
      let condition = ServiceDependency.Condition(rawValue: written)
      service.dependencies.append(
        ServiceDependency(
          service: entry.key, condition: condition ?? .started,
          isRequired: entry.value["required"]?.text.flatMap(Self.flag) ?? true,
          origin: entry.value.origin))
    }
    if let healthcheck = node["healthcheck"], !healthcheck.isNull {
      service.healthcheck = check(healthcheck)
    }
  }

  private mutating func check(_ node: ComposeNode) -> Healthcheck {
    let test = node["test"]
    let isDisabled = flag(node, "disable")?.value == true
    // No check uses these values; reading them reports the invalid ones.
    for key in ["interval", "timeout", "start_period", "start_interval"] { _ = span(node, key) }
    _ = number(node, "retries")
    return Healthcheck(
      test: isDisabled ? .disabled : self.test(test), origin: (test ?? node).origin)
  }

  private func test(_ node: ComposeNode?) -> Healthcheck.Test {
    guard let node, !node.isNull else { return .image }
    if let text = node.text { return .shell(text) }
    let words = node.items.map { $0.text ?? "" }
    switch words.first {
    case "NONE": return .disabled
    case "CMD": return .arguments(Array(words.dropFirst()))
    case "CMD-SHELL": return .shell(words.dropFirst().joined(separator: " "))
    case nil: return .image
    // Compose rejects it; `Healthchecks` reports the right form.
    case .some: return .arguments(words)
    }
  }
}
