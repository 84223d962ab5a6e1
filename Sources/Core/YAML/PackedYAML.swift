/// A YAML document that was parsed when the program was built, packed into a text.
///
/// Reading it takes a small part of the time that parsing takes.
/// A node is its kind, its line and its content; collections begin with their count, and the
/// value of a key with its size. The text is one of the program's own, so it is not checked again.
package struct PackedYAML: Sendable {
  private let text: StaticString
  private var range: Range<Int>

  /// Takes the text that `YAMLNode.packed` gave.
  package init(_ text: StaticString) {
    self.text = text
    range = 0..<text.utf8CodeUnitCount
  }

  /// The values of a mapping, packed still, with their keys.
  package var members: [(key: String, value: PackedYAML)] {
    read { reader in
      guard reader.kind() == .mapping else { return [] }
      return (0..<reader.number()).map { _ in
        let (key, value) = reader.entry()
        return (String(decoding: key, as: UTF8.self), part(value))
      }
    }
  }

  /// The value of a key, packed still.
  package subscript(key: StaticString) -> PackedYAML? {
    read { reader in
      guard reader.kind() == .mapping else { return nil }
      for _ in 0..<reader.number() {
        let (name, value) = reader.entry()
        if name.spells(key) { return part(value) }
      }
      return nil
    }
  }

  /// The items of a sequence, packed still.
  package var items: [PackedYAML] {
    read { reader in
      guard reader.kind() == .sequence else { return [] }
      return (0..<reader.number()).map { _ in
        let start = reader.position
        reader.skipNode()
        return part(start..<reader.position)
      }
    }
  }

  /// Calls `body` with the bytes of a scalar; with none for a collection.
  package func withScalar<Result>(_ body: (UnsafeRawBufferPointer) -> Result) -> Result {
    read { reader in
      let kind = reader.kind()
      let isScalar = kind == .plain || kind == .quoted
      return body(isScalar ? reader.bytes() : UnsafeRawBufferPointer(start: nil, count: 0))
    }
  }

  /// The tree; its nodes know their lines, but neither columns nor ranges.
  package var node: YAMLNode { read { $0.node() } }

  /// The tree of a mapping without one of its keys.
  package func node(without key: StaticString) -> YAMLNode { read { $0.node(without: key) } }

  private func part(_ inner: Range<Int>) -> PackedYAML {
    var part = self
    part.range = range.dropFirst(inner.lowerBound).prefix(inner.count)
    return part
  }

  private func read<Result>(_ body: (inout PackedReader) -> Result) -> Result {
    text.withUTF8Buffer { all in
      var reader = PackedReader(
        all: UnsafeRawBufferPointer(rebasing: UnsafeRawBufferPointer(all)[range]))
      return body(&reader)
    }
  }
}

/// What a packed node is.
private enum PackedKind: UInt8 {
  case plain = 0x70
  case quoted = 0x71
  case sequence = 0x73
  case mapping = 0x6D
}

private struct PackedReader {
  let all: UnsafeRawBufferPointer
  var position = 0

  mutating func byte() -> UInt8 {
    position += 1
    return all[position - 1]
  }

  /// Five bits a byte, the lowest first; `0x20` says that more follow.
  mutating func number() -> Int {
    var (result, shift) = (0, 0)
    while true {
      let byte = byte()
      result |= Int(byte & 0x1F) << shift
      if byte & 0x20 == 0 { return result }
      shift += 5
    }
  }

  mutating func bytes() -> UnsafeRawBufferPointer {
    let count = number()
    position += count
    return UnsafeRawBufferPointer(rebasing: all[(position - count)..<position])
  }

  /// Reads the kind of a node, and passes its line.
  mutating func kind() -> PackedKind? {
    let kind = PackedKind(rawValue: byte())
    _ = number()
    return kind
  }

  /// Passes an entry of a mapping.
  mutating func entry() -> (key: UnsafeRawBufferPointer, value: Range<Int>) {
    let key = bytes()
    _ = number()
    let size = number()
    position += size
    return (key, (position - size)..<position)
  }

  mutating func skipNode() {
    switch kind() {
    case .sequence: for _ in 0..<number() { skipNode() }
    case .mapping: for _ in 0..<number() { _ = entry() }
    default: _ = bytes()
    }
  }

  mutating func node(without omitted: StaticString? = nil) -> YAMLNode {
    let kind = PackedKind(rawValue: byte())
    let line = number()
    switch kind {
    case .sequence:
      let items = (0..<number()).map { _ in node() }
      return YAMLNode(.sequence(items), line: line)
    case .mapping:
      let count = number()
      var entries: [YAMLNode.Entry] = []
      entries.reserveCapacity(count)
      for _ in 0..<count {
        let (name, keyLine, size) = (bytes(), number(), number())
        if let omitted, name.spells(omitted) {
          position += size
          continue
        }
        let key = YAMLNode(.scalar(String(decoding: name, as: UTF8.self), .plain), line: keyLine)
        entries.append(YAMLNode.Entry(key: key, value: node()))
      }
      return YAMLNode(.mapping(entries), line: line)
    default:
      let text = String(decoding: bytes(), as: UTF8.self)
      return YAMLNode(.scalar(text, kind == .plain ? .plain : .singleQuoted), line: line)
    }
  }
}

extension UnsafeRawBufferPointer {
  fileprivate func spells(_ key: StaticString) -> Bool {
    count == key.utf8CodeUnitCount && key.withUTF8Buffer { bytes in elementsEqual(bytes) }
  }
}

extension YAMLNode {
  fileprivate init(_ content: Content, line: Int) {
    self.init(content: content, range: 0..<0, line: line, column: 1, isFlow: false, written: nil)
  }

  /// The node as `PackedYAML` reads it; nil where a key is no text.
  package var packed: [UInt8]? {
    switch content {
    case .scalar(let text, let style):
      let kind = style == .plain ? PackedKind.plain : .quoted
      return Self.packed(kind, line) + Self.packed(Array(text.utf8))
    case .sequence(let items):
      var result = Self.packed(.sequence, line) + Self.packed(items.count)
      for item in items {
        guard let item = item.packed else { return nil }
        result += item
      }
      return result
    case .mapping(let entries):
      var members: [(String, Int, [UInt8])] = []
      for entry in entries {
        guard let key = entry.key.text, let value = entry.value.packed else { return nil }
        members.append((key, entry.key.line, value))
      }
      return Self.packed(members, line: line)
    }
  }

  /// A mapping of values that are packed already.
  package static func packed(_ members: [(String, Int, [UInt8])], line: Int = 1) -> [UInt8] {
    members.reduce(into: packed(.mapping, line) + packed(members.count)) { result, member in
      let (key, keyLine, value) = member
      result += packed(Array(key.utf8)) + packed(keyLine) + packed(value.count) + value
    }
  }

  /// A text as it stands, packed as a scalar.
  package static func packed(text: [UInt8]) -> [UInt8] { packed(.quoted, 1) + packed(text) }

  private static func packed(_ kind: PackedKind, _ line: Int) -> [UInt8] {
    [kind.rawValue] + packed(line)
  }

  private static func packed(_ bytes: [UInt8]) -> [UInt8] { packed(bytes.count) + bytes }

  private static func packed(_ number: Int) -> [UInt8] {
    var (rest, result) = (number, [UInt8]())
    repeat {
      // All printable, so that the text needs few escapes.
      result.append(0x40 | UInt8(rest & 0x1F) | (rest > 0x1F ? 0x20 : 0))
      rest >>= 5
    } while rest > 0
    return result
  }
}
