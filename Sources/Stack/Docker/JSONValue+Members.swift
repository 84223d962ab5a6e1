import JSON

/// Lenient accessors, so that one unexpected field does not lose the others.
extension JSONValue {
  /// The member of an object; `.null` where there is none.
  subscript(name: String) -> JSONValue {
    members[name] ?? .null
  }

  /// The first non-null member of several names; engines and compose differ in spelling.
  subscript(names: String...) -> JSONValue {
    names.lazy.map { self[$0] }.first { $0 != .null } ?? .null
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

  var flag: Bool { text == "true" }

  /// The strings of an array, or a single string as an array.
  var texts: [String] {
    string.map { [$0] } ?? elements.compactMap(\.text)
  }
}
