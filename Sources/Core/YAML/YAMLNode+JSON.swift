import JSON

extension YAMLNode {
  /// The node as JSON on one line, plain scalars resolved by the core schema.
  ///
  /// Keys become strings: of a collection, its own JSON. Numbers that JSON has no notation for
  /// become strings (`".inf"`). Aliases are expanded.
  package func json() -> String { output.line }

  private var output: JSONOutput {
    switch content {
    case .scalar(let written, _):
      switch value ?? .null {
      case .null: .null
      case .bool(let bool): .bool(bool)
      case .integer(let number): .verbatim("\(number)")
      case .float(let number): number.isFinite ? .verbatim("\(number)") : .string(written)
      case .string(let string): .string(string)
      }
    case .sequence(let items): .array(items.map(\.output))
    case .mapping(let entries):
      .object(entries.map { ($0.key.text ?? $0.key.json(), $0.value.output) })
    }
  }

  /// The value of a scalar under the core schema; nil for collections.
  ///
  /// A quoted scalar and one tagged `!` or `!!str` is a string. `!!int`, `!!float`, `!!bool` and
  /// `!!null` give their meaning to quoted scalars too; a text that does not fit stays a string.
  var value: YAMLValue? {
    guard case .scalar(let text, let style) = content else { return nil }
    let schema = YAMLSchema.core
    switch tag {
    case nil: return style == .plain ? schema.value(of: text) : .string(text)
    case "tag:yaml.org,2002:int", "tag:yaml.org,2002:bool", "tag:yaml.org,2002:null":
      return schema.value(of: text)
    case "tag:yaml.org,2002:float":
      if case .integer(let number) = schema.value(of: text) { return .float(Double(number)) }
      return schema.value(of: text)
    default: return .string(text)
    }
  }
}
