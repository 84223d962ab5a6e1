import YAML

extension BuiltInPatterns {
  private static let sourceLists = table("sources")

  /// A list of `Patterns/tables/sources.yaml`.
  package static func sourceWords(_ name: String) -> [String] {
    let row = sourceLists.first { row in row["name"]?.text == name }
    assert(row != nil, "\(name) is not in sources.yaml")
    return row?["words"]?.texts ?? []
  }
}
