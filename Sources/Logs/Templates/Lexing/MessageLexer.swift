import Basics
import LogStream

/// A token of a message: an offset in the text and what stands there.
struct MessageToken {
  enum Kind {
    case word
    /// A divider, or punctuation around a word.
    case mark
    /// A number, an id, an address, a path: what differs between lines of one template.
    case variable
    /// Two or more dots that lead from a name to its value: `size....12`.
    case leader
  }

  let kind: Kind
  let range: Range<Int>
  /// Whether it follows a blank or starts the message.
  let isSpaced: Bool
}

/// A consumer of the tokens of a message.
protocol MessageTokenReceiver {
  /// Takes a token of `text`; false ends the reading.
  mutating func take(_ token: MessageToken, of text: ByteText) -> Bool
}

/// Splits a message into words, marks and variables in one pass, without a copy.
///
/// Blanks part runs; brackets, quotes, `=`, `,`, `;` and `|` are tokens of their own, except the ones
/// that an address or a path may hold. Cost: linear in the bytes read.
struct MessageLexer<Receiver: MessageTokenReceiver> {
  /// The bytes up to the next blank or divider, and the union of their classes.
  private struct Chunk {
    let range: Range<Int>
    let classes: TokenBytes
    /// Whether it is a path or a URL, which may hold dividers.
    let isAddress: Bool
    /// The classes that two bytes in a row have.
    let repeated: TokenBytes
  }

  private let text: ByteText
  private let table = TokenBytes.table
  private var isSpaced = true
  private var isReading = true

  private init(_ text: ByteText) {
    self.text = text
  }

  @inline(__always)
  private func byteClasses(_ offset: Int) -> TokenBytes { table[Int(text[offset])] }

  /// The byte at an offset, or 0 behind the end.
  private func byte(_ offset: Int) -> UInt8 { text.byte(offset) }

  /// Sends the tokens of `text` to a receiver until it returns false.
  static func read(_ text: ByteText, into receiver: inout Receiver) {
    var lexer = MessageLexer(text)
    var at = 0
    while at < text.count, lexer.isReading {
      let classes = lexer.byteClasses(at)
      if classes.contains(.blank) {
        lexer.isSpaced = true
        at += 1
      } else if classes.contains(.divider) {
        at = lexer.divider(at, &receiver)
      } else {
        let chunk = lexer.chunk(from: at)
        lexer.emit(chunk, &receiver)
        at = chunk.range.upperBound
      }
    }
  }

  @inline(__always)
  private mutating func send(
    _ kind: MessageToken.Kind, _ range: Range<Int>, _ receiver: inout Receiver
  ) {
    guard isReading else { return }
    isReading = receiver.take(MessageToken(kind: kind, range: range, isSpaced: isSpaced), of: text)
    isSpaced = false
  }

  /// Emits a divider, or as a variable the placeholder `<*>` or the name of an address.
  private mutating func divider(_ at: Int, _ receiver: inout Receiver) -> Int {
    if text[at] == UInt8(ascii: "<"), byte(at + 1) == UInt8(ascii: "*"),
      byte(at + 2) == UInt8(ascii: ">")
    {
      send(.variable, at..<at + 3, &receiver)
      return at + 3
    }
    if let name = text.endOfAddressName(at: at) {
      let hasPort = byte(name) == UInt8(ascii: ":") && byte(name + 1).isDigit
      let end = hasPort ? text.end(from: name + 1, while: \.isDigit) : name
      send(.variable, at..<end, &receiver)
      return end
    }
    send(.mark, at..<at + 1, &receiver)
    return at + 1
  }

  /// The bytes up to the next blank or divider.
  private func chunk(from start: Int) -> Chunk {
    var isAddress = text[start] == UInt8(ascii: "/")
    var classes: TokenBytes = []
    var (previous, repeated): (TokenBytes, TokenBytes) = ([], [])
    var at = start
    while at < text.count {
      let byte = byteClasses(at)
      if !byte.isDisjoint(with: [.blank, .divider, .colon]) {
        guard byte == .colon || isAddress && byte.contains(.softDivider) else { break }
        if byte == .colon, startsAddress(at) { isAddress = true }
      }
      classes.formUnion(byte)
      repeated.formUnion(byte.intersection(previous))
      previous = byte
      at += 1
    }
    return Chunk(range: start..<at, classes: classes, isAddress: isAddress, repeated: repeated)
  }

  /// Whether `//` follows the colon at an offset.
  private func startsAddress(_ colon: Int) -> Bool {
    byte(colon + 1) == UInt8(ascii: "/") && byte(colon + 2) == UInt8(ascii: "/")
  }

  // MARK: Inside a chunk

  private mutating func emit(_ chunk: Chunk, _ receiver: inout Receiver) {
    if chunk.classes.isSubset(of: [.letter, .upper, .beyondHex]) {
      let isId = VariableWord.isLongHex(chunk.range.count, chunk.classes)
      send(isId ? .variable : .word, chunk.range, &receiver)
      return
    }
    var start = chunk.range.lowerBound
    if chunk.repeated.contains(.dot), !chunk.isAddress {
      while let leader = leader(in: start..<chunk.range.upperBound), isReading {
        emitBody(start..<leader.lowerBound, of: chunk, &receiver)
        send(.leader, leader, &receiver)
        start = leader.upperBound
      }
    }
    emitBody(start..<chunk.range.upperBound, of: chunk, &receiver)
  }

  /// The first two or more dots between other bytes of a chunk.
  private func leader(in range: Range<Int>) -> Range<Int>? {
    var start = range.lowerBound + 1
    while start + 1 < range.upperBound {
      var end = start
      while end < range.upperBound, text[end] == UInt8(ascii: ".") { end += 1 }
      if end - start > 1 { return end < range.upperBound ? start..<end : nil }
      start = end + 1
    }
    return nil
  }

  private mutating func emitBody(_ range: Range<Int>, of chunk: Chunk, _ receiver: inout Receiver) {
    var start = range.lowerBound
    var end = range.upperBound
    while start < end, Self.isLeadingMark(text[start]) { start += 1 }
    while end > start, Self.isTrailingMark(text[end - 1]) { end -= 1 }
    let body = start..<end
    let classes = body == chunk.range ? chunk.classes : TokenBytes(text, body)
    let head = range.lowerBound..<start
    let isVariable = !body.isEmpty && VariableWord.isVariable(text, body, classes)
    if isVariable, head.count == 1, Self.isSign(text[head.lowerBound]) {
      start = head.lowerBound
    } else if !head.isEmpty {
      send(.mark, head, &receiver)
    }
    if start < end {
      emitParts(start..<end, classes, isVariable: isVariable, &receiver)
    }
    for at in end..<range.upperBound { send(.mark, at..<at + 1, &receiver) }
  }

  /// Emits a body whole, or split at colons.
  private mutating func emitParts(
    _ range: Range<Int>, _ classes: TokenBytes, isVariable: Bool, _ receiver: inout Receiver
  ) {
    guard classes.contains(.colon), !VariableWord.isOneDespiteColons(text, range, classes) else {
      send(isVariable ? .variable : .word, range, &receiver)
      return
    }
    var start = range.lowerBound
    while start <= range.upperBound, isReading {
      var end = start
      var classes: TokenBytes = []
      while end < range.upperBound, byteClasses(end) != .colon {
        classes.formUnion(byteClasses(end))
        end += 1
      }
      let part = start..<end
      if !part.isEmpty {
        let isVariable = VariableWord.isVariable(text, part, classes)
        send(isVariable ? .variable : .word, part, &receiver)
      }
      guard end < range.upperBound else { return }
      send(.mark, end..<end + 1, &receiver)
      start = end + 1
    }
  }

  private static func isLeadingMark(_ byte: UInt8) -> Bool {
    switch byte {
    case UInt8(ascii: "*"), UInt8(ascii: "~"), UInt8(ascii: "&"): true
    default: isSign(byte)
    }
  }

  private static func isSign(_ byte: UInt8) -> Bool {
    byte == UInt8(ascii: "-") || byte == UInt8(ascii: "+") || byte == UInt8(ascii: "#")
  }

  private static func isTrailingMark(_ byte: UInt8) -> Bool {
    switch byte {
    case UInt8(ascii: "."), UInt8(ascii: ":"), UInt8(ascii: "!"), UInt8(ascii: "?"),
      UInt8(ascii: "*"), UInt8(ascii: "-"), UInt8(ascii: "#"):
      true
    default: false
    }
  }
}
