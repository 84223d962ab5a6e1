import BuiltInPatterns
import LogStream

/// One entry of an export: the log line and the log server's metadata.
struct ExportedEntry {
  /// Nanoseconds since 1970.
  var time: Int64?
  var container: String?
  /// Whether the text contains the timestamp, too.
  var isTimed = false
  /// One line or several, as the program wrote them.
  var text: [UInt8] = []
  /// The 1-based line of the file where it begins.
  var line = 1
}

/// The flattened fields of an entry, from nested JSON or table columns.
struct ExportedFields {
  /// The fields with lower-case names; nested names are joined by dots.
  private(set) var values: [(name: String, value: String)] = []

  private static let maxFields = 400
  private static let maxDepth = 5

  mutating func add(_ name: String, _ value: String) {
    guard values.count < Self.maxFields else { return }
    values.append((name.lowercased(), value))
  }

  /// Adds the fields of an object; those of objects in it, too.
  mutating func add(_ object: ByteText, below parent: String = "", depth: Int = 0) {
    var fields: [FieldRange] = []
    guard depth < Self.maxDepth, JSONObjectScanner.scan(object, into: &fields) else { return }
    for field in fields {
      let name = parent + field.name(in: object).string
      let value = field.value(in: object)
      if field.kind == .nested, value.byte(0) == UInt8(ascii: "{") {
        add(value, below: name + ".", depth: depth + 1)
      } else {
        add(name, field.valueIsEscaped ? JSONText.unescaped(value) : value.string)
      }
    }
  }

  /// The value of the first name that is present, preferring the least nested field.
  func first(_ names: [String]) -> String? {
    for name in names {
      let found = values.filter { field in
        field.name == name || field.name.hasSuffix("." + name)
      }.min { $0.name.utf8.count < $1.name.utf8.count }
      if let found, !found.value.isEmpty, found.value != "null" { return found.value }
    }
    return nil
  }

  /// The field names that log servers use for the log line.
  static let textNames: [String] = BuiltInPatterns.words("export/text-names")
  static let timeNames: [String] = BuiltInPatterns.words("export/time-names")
  private static let containerNames = BuiltInPatterns.words("export/container-names")

  /// The log line; more deeply nested fields belong to the program's own record.
  var text: String? {
    for name in Self.textNames {
      let names = [name, "attributes." + name, "result." + name, "_source." + name]
      let found = values.first { names.contains($0.name) }
      guard let value = found?.value else { continue }
      // Azure leaves the runtime's mark of a full line before it.
      let hasMark =
        values.map(\.name) == ["timestamp", "log"] && (value == "F" || value.hasPrefix("F "))
      return hasMark ? String(value.dropFirst(2)) : value
    }
    return nil
  }

  /// When the entry was written, in nanoseconds since 1970.
  var time: Int64? {
    first(Self.timeNames)?.withByteText(FieldRole.instant)
  }

  var container: String? {
    if let name = first(Self.containerNames) { return name }
    // Amazon ECS names its streams `prefix/container/task`: `ecs/db/0123`.
    guard let stream = first(["logstreamname", "@logstream"]) else { return nil }
    let parts = stream.split(separator: "/")
    return parts.count == 3 ? String(parts[1]) : parts.count == 1 ? stream : nil
  }

  /// The entry with these fields; nil without a text.
  func entry(line: Int) -> ExportedEntry? {
    text.map { ExportedEntry(time: time, container: container, text: Array($0.utf8), line: line) }
  }
}
