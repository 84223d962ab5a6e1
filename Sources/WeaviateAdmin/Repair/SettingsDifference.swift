import JSON
import Weaviate

/// Compares the settings of two collections in all members that both have.
enum SettingsDifference {
  /// Texts without effect, and what a repair changes by itself.
  private static let ignored: Set<String> = ["description", "shardingConfig", "asyncEnabled"]

  /// Each difference as `PATH is NEW instead of OLD`, sorted by path.
  static func all(old: JSONValue, new: JSONValue, at path: [String] = []) -> [String] {
    guard let before = members(old), let after = members(new) else {
      guard old != new, old != .null, new != .null else { return [] }
      return ["\(path.joined(separator: ".")) is \(new.line) instead of \(old.line)"]
    }
    return before.sorted { $0.key < $1.key }.flatMap { name, value -> [String] in
      // A property may have the name of an ignored member.
      guard old.isArray || !ignored.contains(name), let other = after[name] else { return [] }
      return all(old: value, new: other, at: path + [name])
    }
  }

  /// The differences from the nearest of several old settings.
  static func nearest(old: [JSONValue], new: JSONValue) -> [String] {
    old.map { all(old: $0, new: new) }.min { $0.count < $1.count } ?? []
  }

  /// The members of an object, or the elements of a list of properties by their names.
  private static func members(_ value: JSONValue) -> [String: JSONValue]? {
    if case .object(let members) = value { return members }
    let named: [(String, JSONValue)] = value.elements.compactMap { element in
      element["name"]?.string.map { ($0, element) }
    }
    guard value.isArray, named.count == value.elements.count else { return nil }
    return Dictionary(named) { first, _ in first }
  }
}
