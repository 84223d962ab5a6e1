import Docker

/// What Compose itself says in the piped output of `docker compose up`.
struct ComposeUpOutput {
  /// Whether it follows the logs, so that Ctrl-C stops the stack.
  private(set) var isAttached: Bool = false
  /// Whether it has stopped the stack, whose state then says nothing about a fault.
  private(set) var hasStoppedStack: Bool = false
  private var started: [String] = []
  /// The container or service of each error; empty where an error names none.
  private let failed: [String]

  /// Takes the lines that have no container's prefix.
  init(_ lines: [String]) {
    for step in lines.compactMap(EngineMessage.step) {
      hasStoppedStack = step == .stopping
      if step == .attached { isAttached = true }
      if case .started(let name) = step { started.append(name) }
    }
    let messages = EngineMessage.list(output: Array(lines.joined(separator: "\n").utf8))
    failed = messages.filter(\.isFailure).map(\.name)
  }

  /// Whether the lines are those of a start.
  var isStart: Bool { isAttached || !started.isEmpty }

  /// Whether the containers show every error that it reports, so that they know at least as much.
  func hasOnlyErrors(shownBy containers: [ListedContainer]) -> Bool {
    failed.allSatisfy { name in
      containers.contains { container in
        !name.isEmpty && [container.name, container.service].contains(name)
          && (container.health == "unhealthy" || container.status != "running")
      }
    }
  }

  /// Whether it reports an error of these containers, or their start within the last seconds.
  func isAbout(_ containers: [ListedContainer], within seconds: Double) -> Bool {
    let named = containers.filter { container in started.contains(container.name) }
    guard named.count == Set(started).count, hasOnlyErrors(shownBy: containers) else {
      return false
    }
    return !failed.isEmpty
      || named.contains { container in Double(container.seconds ?? .max) <= seconds }
  }
}
