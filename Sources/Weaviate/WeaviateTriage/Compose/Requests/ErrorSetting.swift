import ComposeFile
import Findings
import StackModel
import YAML

/// The one variable that ends an error: a row of `weaviate-errors.yaml`.
struct ErrorSetting: TableRow {
  /// The id of the error's signature.
  let error: String
  /// The finding's id below `compose/weaviate/for-error/`.
  let id: String
  /// The name; with `ending`, its beginning.
  let variable: String
  /// The capture of the error that completes the name.
  let ending: String?
  /// The right position of a switch; nil for a limit.
  let position: Bool?
  /// The limit when the variable is unset.
  let fallback: Int?
  /// The captures whose sum the limit has to allow.
  let needed: [String]

  static let table: String = "weaviate-errors"
  static let all: [ErrorSetting] = builtInRows()

  init(_ row: YAMLNode) throws(TableError) {
    position = try row["to"]?.parsed { Bool($0) }
    if position == nil {
      try row.allowKeys("error", "id", "raise", "default", "at-least")
    } else {
      try row.allowKeys("error", "id", "switch", "ending", "to")
    }
    (error, id) = (try row.required("error"), try row.required("id"))
    variable = try row.required(position == nil ? "raise" : "switch")
    (ending, needed) = (row["ending"]?.text, row["at-least"]?.texts ?? [])
    fallback = try row["default"]?.parsed { Int($0) }
  }
}

extension WeaviateErrorSettings {
  /// The findings of the errors that one limit or one switch ends.
  var tableFindings: [Finding] {
    ErrorSetting.all.flatMap { row -> [Finding] in
      let errors = errors(id: row.error)
      guard let position = row.position else {
        let needed = row.needed.map { errors.numbers($0).max() ?? 0 }.reduce(0, +)
        return raise(row.id, row.variable, errors, default: row.fallback, atLeast: needed)
      }
      return (row.ending.map(errors.names) ?? [""]).flatMap { ending in
        nodes(errors).compactMap { turn(row.id, row.variable + ending, to: position, on: $0) }
      }
    }
  }

  private func turn(_ id: String, _ variable: String, to position: Bool, on node: WeaviateNode)
    -> Finding?
  {
    guard node.isOn(variable) != position else { return nil }
    let fixes = [node.change(variable, to: "\(position)")]
    guard let setting = node.setting(variable) else {
      return missing(id, variable, on: node, fixes: fixes)
    }
    return finding(
      id, node.service, "\(variable) is \(setting.text) on \(node.service.name)",
      objects: [variable], fixes: fixes)
  }
}
