import JSON

/// Lenient accessors, so that one unexpected field does not lose the others.
extension JSONValue {
  /// The member of an object; `.null` where there is none.
  subscript(name: String) -> JSONValue {
    if case .object(let members) = self { return members[name] ?? .null }
    return .null
  }

  /// The first non-null member of several names; engines and compose differ in spelling.
  subscript(names: String...) -> JSONValue {
    for name in names {
      let value = self[name]
      if case .null = value { continue }
      return value
    }
    return .null
  }

  /// The text; numbers and flags as they are written.
  var text: String? {
    switch self {
    case .string(let text): text
    case .number(let number): integer.map(String.init) ?? String(number)
    case .bool(let flag): String(flag)
    case .object, .array, .null: nil
    }
  }

  var flag: Bool {
    switch self {
    case .bool(let flag): flag
    case .string(let text): text == "true"
    default: false
    }
  }

  /// The strings of an array, or a single string as an array.
  var texts: [String] {
    switch self {
    case .array(let elements): elements.compactMap(\.text)
    case .string(let text): [text]
    default: []
    }
  }
}
