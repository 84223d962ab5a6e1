package import LogStream

/// Splits a text into chunks of whole lines, to bound memory.
package struct TextPieces {
  /// The approximate size of a chunk, in bytes.
  package static let size = 1 << 20
  private static let begin = Array("-----BEGIN ".utf8)
  private static let end = Array("-----END ".utf8)

  private let source: any ByteSource
  private let size: Int
  private var held: [UInt8] = []
  private var isOver = false

  package init(_ source: any ByteSource, size: Int = Self.size) {
    self.source = source
    self.size = size
  }

  /// The next piece; nil at the end.
  ///
  /// A key between its PEM lines (RFC 7468) stays in one piece.
  package mutating func next() throws(LogStreamError) -> [UInt8]? {
    while true {
      if held.count >= size || isOver, let cut = cut() {
        let piece = Array(held[..<cut])
        held.removeFirst(cut)
        return piece
      }
      if isOver { return nil }
      let chunk = try source.bytes(limit: min(size, 1 << 18))
      held += chunk
      isOver = chunk.count < min(size, 1 << 18)
    }
  }

  /// Where the piece ends; nil when more has to be read first.
  private func cut() -> Int? {
    if isOver { return held.isEmpty ? nil : held.count }
    // An unterminated key must not grow the chunk without limit.
    let isLong = held.count >= 4 * size
    guard let line = held.lastIndex(of: UInt8(ascii: "\n")) else {
      return isLong ? held.count : nil
    }
    guard let open = Self.last(Self.begin, in: held[...line]),
      Self.last(Self.end, in: held[open...line]) == nil
    else { return line + 1 }
    let before = held[..<open].lastIndex(of: UInt8(ascii: "\n"))
    return isLong ? line + 1 : before.map { $0 + 1 }
  }

  private static func last(_ mark: [UInt8], in bytes: ArraySlice<UInt8>) -> Int? {
    var rest = bytes
    while let position = rest.lastIndex(of: mark[mark.count - 2]) {
      let start = position - mark.count + 2
      if start >= bytes.startIndex, bytes[start...].starts(with: mark) { return start }
      rest = rest[..<position]
    }
    return nil
  }
}
