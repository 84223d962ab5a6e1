import YAML
import BuiltInPatterns
import JSON

/// A tool of `logtriage mcp`; its listing and the check of its arguments are made from this.
struct MCPTool: Sendable {
  struct Parameter: Sendable {
    enum Kind: String {
      case string, integer, boolean
    }

    let name: String
    let kind: Kind
    let isRequired: Bool
    let description: String

    func accepts(_ value: JSONValue) -> Bool {
      switch kind {
      case .string: value.string.map { $0.utf8.count <= 4096 && !$0.utf8.contains(0) } ?? false
      case .integer: value.isInteger
      case .boolean: value.bool != nil
      }
    }
  }

  let name: String
  let description: String
  let parameters: [Parameter]
  let isReadOnly: Bool
  let run: @Sendable (ToolCall) throws -> ToolAnswer

  /// The tool that `Patterns/tables/mcp-tools.yaml` describes under a name.
  init(
    _ name: String, isReadOnly: Bool = true,
    run: @escaping @Sendable (ToolCall) throws -> ToolAnswer
  ) {
    (self.name, self.isReadOnly, self.run) = (name, isReadOnly, run)
    let row = BuiltInPatterns.table("mcp-tools").first { $0["name"]?.text == name }
    description = row?["description"]?.text ?? ""
    parameters = (row?["parameters"]?.items ?? []).map {
      Parameter(
        name: $0["name"]?.text ?? "", kind: .init(rawValue: $0["type"]?.text ?? "") ?? .string,
        isRequired: $0["required"]?.text == "true", description: $0["description"]?.text ?? "")
    }
  }

  static func all(allowingFix: Bool) -> [MCPTool] {
    [diagnose, logLines, stack, file, explain, planFix] + (allowingFix ? [applyFix] : [])
  }

  /// The entry in `tools/list`.
  var listing: JSONOutput {
    let properties: [(key: String, value: JSONOutput)] = parameters.map {
      (
        $0.name,
        .members(["type": .string($0.kind.rawValue), "description": .string($0.description)])
      )
    }
    return .members([
      "name": .string(name), "description": .string(description),
      "inputSchema": .members([
        "type": "object", "properties": .object(properties),
        "required": .strings(parameters.filter(\.isRequired).map(\.name)),
        "additionalProperties": .bool(false),
      ]),
      "annotations": .members([
        "readOnlyHint": .bool(isReadOnly), "destructiveHint": .bool(!isReadOnly),
        "openWorldHint": .bool(false),
      ]),
    ])
  }

  /// Throws what is wrong with the arguments of a call.
  func check(_ arguments: [String: JSONValue]) throws(ToolCall.Failure) {
    let names = parameters.map(\.name)
    if let unknown = arguments.keys.sorted().first(where: { !names.contains($0) }) {
      throw .init("\(name) has no argument `\(unknown)`; it has \(names.joined(separator: ", "))")
    }
    for parameter in parameters {
      guard arguments[parameter.name].map(parameter.accepts) ?? !parameter.isRequired else {
        throw .init("\(name) needs `\(parameter.name)` of the type \(parameter.kind.rawValue)")
      }
    }
  }
}
