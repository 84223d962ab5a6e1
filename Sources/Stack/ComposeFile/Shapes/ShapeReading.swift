import Findings

/// Validates a project against the compose schema: unknown keys and wrong types.
struct ShapeReading {
  private static let maxWarnings = 200

  private(set) var warnings: [ComposeWarning] = []
  private var service: String?

  /// Validates the resolved tree of a project.
  init(_ root: ComposeNode) {
    guard !root.isNull else { return }
    read(root, as: .file, at: [])
  }

  private mutating func read(_ node: ComposeNode, as shape: ValueShape, at path: [String]) {
    guard warnings.count < Self.maxWarnings, node.tag != "!reset" else { return }
    if path.first == "services" { service = path.dropFirst().first }
    defer { if path.count == 2 { service = nil } }

    guard shape.holds(node) else {
      warn(
        node, .wrongType, Self.mismatch(node, path), detail: "compose takes \(shape.phrase)",
        Self.rewriting(node, shape, path))
      return
    }
    let shapes = if case .either(let shapes) = shape { shapes } else { [shape] }
    if let fitting = shapes.first(where: { $0.holds(node) }) {
      readInside(node, fitting, among: shapes, path)
    }
  }

  private mutating func readInside(
    _ node: ComposeNode, _ shape: ValueShape, among shapes: [ValueShape], _ path: [String]
  ) {
    switch shape {
    case .list(let inner):
      if Self.distinct.contains(path.last ?? "") { readRepeats(node, path) }
      for (index, item) in node.items.enumerated() {
        read(item, as: inner, at: path + ["\(index)"])
      }
    case .map(let inner):
      for entry in node.entries {
        if path.count == 1, !TextForm.isName(entry.key) { badName(entry, path[0]) }
        read(entry.value, as: inner, at: path + [entry.key])
      }
    case .keys(let known, let needed):
      let isText = shapes.contains { $0.takesText }
      if isText, let text = node.textSplitByBlank(known) {
        warn(
          node, .wrongType, "\(Self.name(path)) has an item that is a map: \(text.0)",
          "A colon with a blank behind it makes a map. Write - \"\(text.1)\".")
        return
      }
      for entry in node.entries where !entry.key.hasPrefix("x-") {
        if let inner = known[entry.key] {
          read(entry.value, as: inner, at: path + [entry.key])
        } else {
          unknown(entry, known, path)
        }
      }
      for key in needed where node[key] == nil {
        warn(
          node, .wrongType, "\(Self.name(path)) lacks the key \(key)",
          "Add \(key): \(known[key]?.phrase ?? "a value").")
      }
    case .word(let words):
      guard let text = node.text, !words.contains(text) else { return }
      let near = Spelling.nearest(text, in: words.sorted())
      warn(
        node, .wrongValue,
        "\(Self.name(path)) is \(text.prefix(60))", detail: near.map { "did you mean \($0)?" },
        "Write \(shape.phrase).", near)
    case .form(let form):
      // An interpolated value may differ where compose runs.
      guard let text = node.text, node.written == nil, !form.takes(text) else { return }
      warn(
        node, .wrongValue, "\(Self.name(path)): \"\(text.prefix(60))\" is not \(form.phrase)",
        "Write \(form.phrase).")
    case .text, .scalar, .null, .anything, .either: break
    }
  }

  /// The lists in which compose rejects duplicates; in others it drops them.
  private static let distinct: Set<String> = [
    "device_cgroup_rules", "external_links", "group_add", "security_opt", "volumes_from",
  ]

  private mutating func readRepeats(_ list: ComposeNode, _ path: [String]) {
    var seen: Set<String> = []
    for item in list.items {
      guard let text = item.text, !seen.insert(text).inserted else { continue }
      warn(
        item, .wrongValue, "\(Self.name(path)) has \(text.prefix(60)) twice",
        "Remove one of the two.")
    }
  }

  private mutating func badName(_ entry: ComposeNode.Entry, _ holder: String) {
    let plain = entry.key.map { TextForm.isName(String($0)) ? $0 : "-" }
    warn(
      entry.value, .wrongValue,
      "\"\(entry.key.prefix(60))\" cannot be a name in \(holder)",
      "Names have letters from a to z, digits, dots, dashes and underscores: "
        + "\(String(plain.prefix(60))).")
  }

  // MARK: - Unknown keys

  private mutating func unknown(
    _ entry: ComposeNode.Entry, _ known: [String: ValueShape], _ path: [String]
  ) {
    let key = entry.key.prefix(60)
    let holder =
      switch path.count {
      case 0: "a compose file"
      case 2 where path[0] == "services": "a service"
      default: Self.name(path)
      }
    let isService = entry.value["image"] != nil || entry.value["build"] != nil
    if isService, path.isEmpty || path.first == "services" && path.count == 2 {
      warn(
        entry.value, .unknownKey,
        "\(key) is no key of \(holder)",
        detail: "it looks like a service with the wrong indentation",
        "Indent it like the other services, directly below `services:`.")
      return
    }
    let near = Spelling.nearest(entry.key, in: known.keys.filter { $0 != entry.key }.sorted())
    let isTopLevel =
      !path.isEmpty && (ValueShape.sections.contains(entry.key) || entry.key == "include")
    warn(
      entry.value, .unknownKey,
      "\(key) is no key of \(holder)", detail: near.map { "did you mean \($0)?" },
      near.map { "Write \($0) in place of \(key)." }
        ?? (isTopLevel
          ? "It belongs at the top level, beside `services:`."
          : "Remove it, correct its indentation, or let its name begin with x-."),
      near)
  }

  private mutating func warn(
    _ node: ComposeNode, _ kind: ComposeWarning.Kind, _ message: String, detail: String? = nil,
    _ remedy: String,
    _ wanted: String? = nil
  ) {
    warnings.append(
      ComposeWarning(
        at: node.origin, kind: kind, message: message, detail: detail, remedy: remedy,
        service: service,
        wanted: wanted))
  }
}

// MARK: - Messages

extension ShapeReading {
  /// The last key of a path that has a name; numbers of list items are left out.
  private static func name(_ path: [String]) -> String {
    String((path.last { Int($0) == nil } ?? "the file").prefix(60))
  }

  private static func mismatch(_ node: ComposeNode, _ path: [String]) -> String {
    let given =
      switch node.content {
      case .null: "is empty"
      case .list: "is a list"
      case .map: "is a map"
      case .scalar:
        switch node.plain {
        case .number: "is a number"
        case .flag: "is true or false without quotes"
        default: "is one text"
        }
      }
    return "\(name(path)) \(given)"
  }

  private static func rewriting(
    _ node: ComposeNode, _ shape: ValueShape, _ path: [String]
  ) -> String {
    let key = name(path)
    if node.isNull { return "Write the value, or remove the key." }
    guard let text = node.text else { return "Write \(shape.phrase)." }
    let shown = SecretName.isSecret(key) ? "…" : String(text.prefix(60))
    if node.plain != nil, shape.takesText { return "Put quotes around it: \"\(shown)\"." }
    if case .list = shape { return "Write a list: \(key): [\"\(shown)\"]." }
    return "Write \(shape.phrase)."
  }
}

extension ValueShape {
  /// The top-level keys that hold definitions by name.
  static let sections: Set<String> = [
    "services", "volumes", "networks", "secrets", "configs", "models",
  ]

  /// Whether a text in quotes would do.
  fileprivate var takesText: Bool {
    switch self {
    case .text, .scalar: true
    case .either(let shapes): shapes.contains(where: \.takesText)
    case .form(let form): !form.plain.contains(.flag)
    case .word, .null, .list, .map, .keys, .anything: false
    }
  }
}

extension ComposeNode {
  /// A map that was meant as a string, as written and as intended: `80: 80` for `80:80`.
  fileprivate func textSplitByBlank(_ known: [String: ValueShape]) -> (String, String)? {
    guard entries.count == 1, known[entries[0].key] == nil, let value = entries[0].value.text
    else { return nil }
    let key = entries[0].key.prefix(60)
    return ("\(key): \(value.prefix(60))", "\(key):\(value.prefix(60))")
  }
}
