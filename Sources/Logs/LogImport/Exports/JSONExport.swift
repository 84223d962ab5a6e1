import Basics
import LogStream

/// Parses the entries of a log server's JSON export, and records pretty-printed by `jq`.
struct JSONExport {
  private(set) var entries: [ExportedEntry] = []
  /// Whether the text ends within a value.
  private(set) var isCut = false

  private let text: ByteText
  private let maxEntries: Int
  /// The position up to which lines were counted.
  private var counted = (offset: 0, line: 1)
  private var labels = ExportedFields()

  /// The keys under which log servers list their entries: `{"hits":{"hits":[…]}}`.
  private static let lists: Set<String> = [
    "events", "data", "result", "results", "hits", "entries", "logs", "items", "values", "records",
    "streams",
  ]
  private static let maxDepth = 6

  /// Parses entries up to a limit.
  init(_ text: ByteText, from start: Int = 0, maxEntries: Int) {
    self.text = text
    self.maxEntries = maxEntries
    var at = start
    while entries.count < maxEntries, let value = JSONText.value(text, from: at) {
      take(value, depth: 0)
      at = value.upperBound
    }
    let rest = text.skippingBlanks(from: at)
    guard entries.count < maxEntries, text.dropping(rest).contains("{") else { return }
    isCut = true
    takeList(from: at)
  }

  /// Parses the complete elements of a truncated list.
  private mutating func takeList(from start: Int) {
    var open = text.firstIndex(of: UInt8(ascii: "["), from: start)
    while let at = open, at - start < 4096 {
      if let first = JSONText.value(text, from: at + 1),
        "{[".utf8.contains(text.byte(first.lowerBound))
      {
        takeElements(of: at, depth: 1)
        return
      }
      open = text.firstIndex(of: UInt8(ascii: "["), from: at + 1)
    }
  }

  private mutating func takeElements(of start: Int, depth: Int) {
    var at = start + 1
    while entries.count < maxEntries, let element = JSONText.value(text, from: at) {
      take(element, depth: depth)
      at = element.upperBound
    }
  }

  private mutating func take(_ value: Range<Int>, depth: Int) {
    guard depth < Self.maxDepth else { return }
    if text.byte(value.lowerBound) == UInt8(ascii: "[") {
      if !takeRow(value) { takeElements(of: value.lowerBound, depth: depth + 1) }
      return
    }
    let object = text[value]
    var fields: [FieldRange] = []
    guard JSONObjectScanner.scan(object, into: &fields) else { return }
    let inner = Self.lists(of: object, fields)
    guard !inner.isEmpty else { return add(object, fields, at: value.lowerBound) }
    // Loki's labels are a sibling of the values that they apply to.
    labels = ExportedFields()
    for field in fields where field.name(in: object).equals("stream") {
      labels.add(field.value(in: object))
    }
    for field in inner {
      let start = value.lowerBound + Int(field.valueStart)
      take(start..<(value.lowerBound + Int(field.valueEnd)), depth: depth + 1)
    }
  }

  /// The fields of a response that list its entries; none for an object that is an entry itself.
  static func lists(of object: ByteText, _ fields: [FieldRange]) -> [FieldRange] {
    let isEntry = fields.contains { field in
      field.kind == .string && FieldRole(field.name(in: object)) == .message
    }
    return isEntry
      ? []
      : fields.filter { $0.kind == .nested && lists.contains($0.name(in: object).string) }
  }

  /// Takes a row that is an array: Loki's time and line, or fields of CloudWatch's queries.
  ///
  /// They begin `["1795393288668000000",` and `[{"field":"@timestamp",`.
  private mutating func takeRow(_ row: Range<Int>) -> Bool {
    var parts: [Range<Int>] = []
    var at = row.lowerBound + 1
    while parts.count < 40, let part = JSONText.value(text, from: at) {
      parts.append(part)
      at = part.upperBound
    }
    var fields = labels
    if parts.count >= 2,
      parts.prefix(2).allSatisfy({ text.byte($0.lowerBound) == UInt8(ascii: "\"") })
    {
      guard text.byte(parts[0].lowerBound + 1).isDigit else { return false }
      fields.add("timestamp", Self.string(text[parts[0]]))
      fields.add("line", Self.string(text[parts[1]]))
    } else {
      for part in parts {
        var pair = ExportedFields()
        pair.add(text[part])
        guard let name = pair.first(["field"]) else { return false }
        fields.add(name, pair.first(["value"]) ?? "")
      }
    }
    return add(fields, at: row.lowerBound)
  }

  private static func string(_ quoted: ByteText) -> String {
    JSONText.unescaped(quoted[1..<(quoted.count - 1)])
  }

  private mutating func add(_ object: ByteText, _ fields: [FieldRange], at start: Int) {
    let line = JSONText.line(of: object)
    let entry = LoggedObject(line, object, fields)
    if !entry.isEnvelope {
      guard entry.isRecord else { return }
      entries.append(
        ExportedEntry(time: entry.time, isTimed: true, text: line, line: number(at: start)))
      return
    }
    var found = ExportedFields()
    found.add(object)
    if let payload = entry.payload {
      entries.append(
        ExportedEntry(
          time: found.time, container: found.container, text: payload, line: number(at: start)))
    } else {
      add(found, at: start)
    }
  }

  @discardableResult
  private mutating func add(_ fields: ExportedFields, at start: Int) -> Bool {
    guard let entry = fields.entry(line: number(at: start)) else { return false }
    entries.append(entry)
    return true
  }

  private mutating func number(at offset: Int) -> Int {
    while let end = text.firstIndex(of: UInt8(ascii: "\n"), from: counted.offset), end < offset {
      counted = (end + 1, counted.line + 1)
    }
    return counted.line
  }
}
