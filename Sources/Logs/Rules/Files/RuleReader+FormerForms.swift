import Findings
import YAML

/// Reads the product and wording files that users wrote before there were `rules`.
extension RuleReader {
  /// Keys of those files; `ports` and the keys after it never had an effect.
  static let formerKeys = [
    "ready", "refuses", "harmless", "says", "words", "ports", "needs", "upgrade", "notes",
    "own-build",
  ]

  /// The ends of ids by which files said what a signature shows, before there was the key `shows`.
  private static let formerEndings: [(condition: LoggedCondition, endings: [String])] = [
    (
      .deniedPath,
      [
        "not-writable", "not-permitted", "cannot-write", "cannot-create", "chown-failed",
        "not-readable",
      ]
    ),
    (
      .missingFile,
      ["file-missing", "config-missing", "certificate-missing", "script-missing", "main-missing"]
    ),
    (.folderForFile, ["/is-directory"]),
    (.fullDisk, ["no-space", "disk-full"]),
    (.ready, ["/ready", "/started"]),
  ]

  static func formerCondition(ofID id: String) -> LoggedCondition? {
    formerEndings.first { former in former.endings.contains(where: id.hasSuffix) }?.condition
  }

  /// Reads `refuses`, `harmless` and `ready`.
  mutating func readFormerProduct(_ root: YAMLNode) {
    for node in root["refuses"]?.items ?? [] {
      let keys = ["says", "class", "object", "means", "fix", "versions", "source"]
      checkKeys(node, keys, of: "an entry of refuses", tolerating: ["where"])
      var rule = formerRule(.failure, node["says"], at: node)
      rule.failureClass = failureClass(node["class"] ?? node)
      (rule.object, rule.meaning) = (node["object"]?.text, node["means"]?.text)
      (rule.fix, rule.source) = (node["fix"]?.text, node["source"]?.text ?? "")
      rule.versions = node["versions"]?.text.flatMap { VersionRange($0) }
      if rule.failureClass != nil { add(rule) }
    }
    for node in root["harmless"]?.items ?? [] {
      add(formerRule(.noise, node["says"] ?? node, at: node))
    }
    if let node = root["ready"] { add(formerRule(.ready, node, at: node)) }
  }

  /// Reads `templates` and `words`, whose roles depend on `class`.
  mutating func readFormerWording(_ root: YAMLNode) {
    let name = root["class"]?.text ?? ""
    let special: [String: (message: Rule.Role, words: Rule.Role)] = [
      "harmless": (.noise, .noise), "ready": (.ready, .ready), "aside": (.pointer, .summary),
      "given-up": (.givenUp, .givenUp), "side-port": (.sidePort, .sidePort),
    ]
    let known = special[name] == nil ? failureClass(root["class"] ?? root) : nil
    guard let roles = special[name] ?? known.map({ _ in (.failure, .hint) }) else { return }
    for (key, role) in [("says", roles.message), ("words", roles.words)] {
      guard let node = root[key], !node.items.isEmpty || node.text != nil && !node.isNull else {
        continue
      }
      var rule = formerRule(role, node, at: node, isLiteral: key == "words")
      rule.failureClass = known
      add(rule)
    }
  }

  private mutating func formerRule(
    _ role: Rule.Role, _ templates: YAMLNode?, at node: YAMLNode, isLiteral: Bool = false
  ) -> Rule {
    var rule = newRule(role, at: node.line)
    for (text, line) in strings(templates ?? node, "says") {
      let escaped = isLiteral ? text.replacing("{", with: "{{").replacing("}", with: "}}") : text
      addTemplate(Self.template(ofWording: escaped), at: line, to: &rule)
    }
    return rule
  }

  /// Converts a wording to a template; wordings had no anchors or kinds, and allowed any
  /// placeholder names, even repeated or adjacent ones.
  private static func template(ofWording text: String) -> String {
    var names: Set<Substring> = []
    let body = text.replacing(#/\{\{|\}\}|(?:\{([^{}]*)\})+/#) { match in
      guard let name = match.output.1 else { return String(match.output.0) }
      let isName = name.wholeMatch(of: #/[A-Za-z][A-Za-z0-9_-]*/#) != nil
      return isName && names.insert(name).inserted ? "{\(name)}" : "{}"
    }
    return (text.hasPrefix("^") ? "^" : "") + body + (text.hasSuffix("$") ? "$" : "")
  }
}

extension Rule {
  /// The setting at the start of `fix`, as in `Raise POOL_SIZE`, for a rule without `raises`.
  ///
  /// A plain word there is no setting.
  var settingNamedInFix: String? {
    guard [nil, .limitReached].contains(failureClass), let fix, fix.hasPrefix("Raise ") else {
      return nil
    }
    let word = fix.dropFirst("Raise ".count).prefix { !" ,;".contains($0) }
    let name = word.hasPrefix("-") ? word.prefix { $0 != "." } : word.split(separator: ".").last
    return name.flatMap { $0.contains("_") || $0.hasPrefix("-") ? String($0) : nil }
  }
}
