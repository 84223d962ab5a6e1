/// Reads the typed settings of one service from its resolved tree; what is wrong becomes a warning.
struct ServiceDecoder {
  let scope: VariableScope
  /// The base folder for the relative paths of each file.
  let folders: [String: String]
  let activeProfiles: Set<String>
  let readFile: ComposeProject.FileReader
  var warnings: [ComposeWarning] = []
  /// The service that is being read.
  private(set) var name = ""

  mutating func service(_ name: String, _ node: ComposeNode) -> ComposeService {
    var service = ComposeService(name: name, node: node)
    self.name = name
    decodeProcess(node, &service)
    decodeEnvironment(node, &service)
    decodeNetwork(node, &service)
    decodeStorage(node, &service)
    decodeRelations(node, &service)
    decodeLimits(node, &service)
    decodeSecurity(node, &service)
    checkOthers(node)
    return service
  }

  /// Records an invalid value; `ShapeReading` reports wrong types.
  mutating func warn(
    _ node: ComposeNode, _ message: String, _ kind: ComposeWarning.Kind = .notRead,
    _ remedy: String = ""
  ) {
    guard warnings.count < 500 else { return }
    warnings.append(
      ComposeWarning(
        at: node.origin, kind: kind, message: message, remedy: remedy, service: name))
  }
}

// MARK: - Scalars

extension ServiceDecoder {
  func text(_ node: ComposeNode, _ key: String) -> Sourced<String>? {
    node[key].flatMap { value in value.text.map { Sourced($0, value.origin) } }
  }

  mutating func parsed<Value: Sendable>(
    _ node: ComposeNode, _ key: String, as kind: String, _ parse: (String) -> Value?
  ) -> Sourced<Value>? {
    guard let text = text(node, key) else { return nil }
    // An empty text is what an unset variable leaves, which may be set where compose runs.
    if text.value.isEmpty, node[key]?.written != nil { return nil }
    guard let value = parse(text.value) else {
      warn(
        node[key] ?? node, "\(key): \"\(text.value.prefix(60))\" is no \(kind)", .wrongValue,
        text.value.isEmpty ? "Write a \(kind), or remove the key." : "Write a \(kind).")
      return nil
    }
    return Sourced(value, text.origin)
  }

  mutating func flag(_ node: ComposeNode, _ key: String) -> Sourced<Bool>? {
    parsed(node, key, as: "true or false", Self.flag)
  }

  mutating func number(_ node: ComposeNode, _ key: String) -> Sourced<Int>? {
    parsed(node, key, as: "whole number") { Int($0) }
  }

  mutating func size(_ node: ComposeNode, _ key: String) -> Sourced<Int>? {
    parsed(node, key, as: "size such as 64m", ByteSize.bytes)
  }

  mutating func span(_ node: ComposeNode, _ key: String) -> Sourced<Duration>? {
    parsed(node, key, as: "duration such as 1m30s", TimeSpan.duration)
  }

  /// A list of texts; one text alone counts as a list of it.
  func list(_ node: ComposeNode, _ key: String) -> [Sourced<String>] { node[key]?.texts ?? [] }

  /// A string split like a shell does, or a list as it is.
  func words(_ node: ComposeNode, _ key: String) -> Sourced<[String]>? {
    guard let value = node[key], !value.isNull else { return nil }
    if let text = value.text { return Sourced(ShellWords.split(text), value.origin) }
    guard !value.isMap else { return nil }
    return Sourced(value.items.map { $0.text ?? "" }, value.origin)
  }

  static func flag(_ text: String) -> Bool? {
    switch text.lowercased() {
    case "true", "yes", "on", "y": true
    case "false", "no", "off", "n": false
    default: nil
    }
  }
}
