import BuiltInPatterns
import YAML

/// What a text says about work that has not ended, by `Patterns/tables/work-signs.yaml`.
enum WorkSign: String {
  /// A job was sent, received or begun.
  case arrival
  /// A run was left out because of another one.
  case skip
  /// Something took long, or still waits.
  case wait
  /// The program is about to end.
  case stop
  /// It was told to end, from outside.
  case stopRequest
  /// The route answers only when it has news, as a long poll does.
  case heldOpen

  private static let rows: [(sign: String?, lists: [[String]])] =
    BuiltInPatterns.table("work-signs").map { row in
      (row["is"]?.text, row["words"]?.items.map(\.texts) ?? [])
    }

  func isIn(_ text: String) -> Bool {
    let words = Set(text.prefix(240).lowercased().split { !$0.isLetter }.map(String.init))
    return Self.rows.contains { row in
      row.sign == rawValue && !row.lists.contains(where: words.isDisjoint)
    }
  }
}
