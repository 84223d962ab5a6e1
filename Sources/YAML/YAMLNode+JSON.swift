import JSON

extension YAMLNode {
  /// The node as JSON on one line, plain scalars resolved by a schema.
  ///
  /// Keys become strings: of a collection, its own JSON. Numbers that JSON has no notation for
  /// become strings (`".inf"`). Aliases are expanded.
  package func json(schema: YAMLSchema = .core) -> String { output(schema).line }

  private func output(_ schema: YAMLSchema) -> JSONOutput {
    switch content {
    case .scalar(let written, _):
      switch value(in: schema) ?? .null {
      case .null: .null
      case .bool(let bool): .bool(bool)
      case .integer(let number): .numeral("\(number)")
      case .float(let number): number.isFinite ? .numeral("\(number)") : .string(written)
      case .string(let string): .string(string)
      }
    case .sequence(let items): .array(items.map { $0.output(schema) })
    case .mapping(let entries):
      .object(entries.map { ($0.key.text ?? $0.key.json(schema: schema), $0.value.output(schema)) })
    }
  }
}
