import BuiltInPatterns
import YAML

/// The prose about a command, from `Patterns/tables/help.yaml`.
extension CommandSyntax {
  fileprivate static let rows = Dictionary(grouping: BuiltInPatterns.table("help")) { row in
    row["command"]?.text
  }

  var row: YAMLNode? { Self.rows[title]?.first }

  /// What it does, in half a line.
  var summary: String { row?["summary"]?.text ?? "" }

  /// Paragraphs of its help, wrapped when printed.
  var discussion: [String] { row?["discussion"]?.texts ?? [] }

  /// Command lines as a user would type them.
  var examples: [String] { row?["examples"]?.texts ?? [] }

  /// What each exit status means.
  var statuses: [(status: String, meaning: String)] {
    (row?["statuses"]?.entries ?? []).map { ($0.key.text ?? "", $0.value.text ?? "") }
  }
}

extension OptionSyntax {
  /// The options that commands share under a name.
  static func group(_ name: String) -> [OptionSyntax] {
    all(in: CommandSyntax.rows[nil]?.first { $0["group"]?.text == name })
  }

  /// The options in the row of a command or a group.
  static func all(in row: YAMLNode?) -> [OptionSyntax] {
    (row?["options"]?.items ?? []).flatMap { item -> [OptionSyntax] in
      guard let name = item["group"]?.text else { return [OptionSyntax(item)] }
      return group(name).filter { option in item["only"]?.texts.contains(option.name) ?? true }
    }
  }

  private init(_ item: YAMLNode) {
    self.init(
      name: item["name"]?.text ?? "", short: item["short"]?.text?.first,
      value: Self.value(of: item), summary: item["summary"]?.text ?? "",
      isRepeatable: item["repeatable"]?.text == "true", impliedValue: item["implied"]?.text,
      otherName: item["also"]?.text)
  }

  private static func value(of item: YAMLNode) -> ValueSyntax? {
    if let kind = item["path"]?.text { return kind == "folder" ? .folder : .file }
    let seconds: [Double] = item["seconds"]?.texts.compactMap { Double($0) } ?? []
    if let low = seconds.min(), let high = seconds.max() { return .seconds(low...high) }
    guard let label = item["value"]?.text else { return nil }
    let bounds: [Int] = item["integer"]?.texts.compactMap { Int($0) } ?? []
    if let low = bounds.first { return .integer(label, low...(bounds.dropFirst().first ?? .max)) }
    return item["choice"].map { .choice(label, $0.texts) } ?? .text(label)
  }
}
