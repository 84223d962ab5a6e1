import LogStream

/// The tokens of a shape's text, and which of them stand after a blank.
struct TokenRow: MessageTokenReceiver {
  private(set) var tokens: [[UInt8]] = []
  private(set) var isSpaced: [Bool] = []

  static let variable = Array("<*>".utf8)

  /// Reads the tokens as the lexer of messages finds them; linear.
  init(_ text: [UInt8]) {
    text.withByteText { MessageLexer.read($0, into: &self) }
  }

  mutating func take(_ token: MessageToken, of text: ByteText) -> Bool {
    tokens.append(token.kind == .variable ? Self.variable : text[token.range].array)
    isSpaced.append(token.isSpaced)
    return true
  }
}

/// Interns tokens as numbers in byte order, so that sorting numbers sorts texts.
struct TokenTable {
  /// The number of `<*>`.
  let variable: Int32
  private let tokens: [[UInt8]]
  private let classesByNumber: [WordClass]
  private let numbers: [[UInt8]: Int32]

  /// Reads the tokens of all shapes once.
  init(_ texts: [[UInt8]]) {
    var distinct: Set<[UInt8]> = [TokenRow.variable]
    for text in texts { distinct.formUnion(TokenRow(text).tokens) }
    tokens = distinct.sorted { $0.lexicographicallyPrecedes($1) }
    numbers = Dictionary(uniqueKeysWithValues: zip(tokens, 0...))
    variable = numbers[TokenRow.variable] ?? 0
    classesByNumber = tokens.map { $0 == TokenRow.variable ? .variable : WordClass(of: $0) }
  }

  func numbers(of row: TokenRow) -> [Int32] {
    row.tokens.map { numbers[$0] ?? variable }
  }

  func bytes(of token: Int32) -> [UInt8] { tokens[Int(token)] }

  func classes(of token: Int32) -> WordClass { classesByNumber[Int(token)] }
}
