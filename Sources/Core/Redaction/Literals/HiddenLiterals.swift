import Basics
import Essentials

/// The literals and values of a project that output for other people must not show.
///
/// Add the errors and the names first, then whole files, and then the lines of other files.
package struct HiddenLiterals: Sendable {
  private let lists: HarmlessWords
  private var names: Set<String> = []
  private var errors = ErrorTexts()
  private var index = LiteralIndex()
  private var quotedCode = QuotedCode()
  /// The lines that were judged, without their indentation.
  private var judgedLines: Set<ArraySlice<UInt8>> = []
  private var judgedFiles: Set<[UInt8]> = []
  /// The names of the files that have rules of their own, such as compose and env files.
  package var exemptFiles: Set<String> = []
  /// Whether long hexadecimal words are hidden unless a label makes them ids.
  package var hidesUnlabelledKeys: Bool = false

  private static let maxQuotedLines = 1 << 16
  /// A shorter value would also be found in ordinary text.
  private static let minRepeatedBytes = 6
  private static let minKeyDigits = 32

  package init(_ lists: HarmlessWords) { self.lists = lists }

  /// Takes the words of a text that is shown anyway for harmless.
  package mutating func keep(wordsOf text: String) {
    names.formUnion(KnownWords.forms(of: ArraySlice(text.utf8)))
  }

  package mutating func add(errors text: [UInt8]) { errors.add(text) }

  package mutating func add(file bytes: [UInt8], _ syntax: LiteralSyntax) {
    guard judgedFiles.insert(bytes).inserted else { return }
    for part in FileLiterals(bytes, syntax, lists, names: names).parts
    where !isInError(part, of: bytes, syntax) {
      add(part.range, of: bytes)
      if part.isCredential { add(repeated: Array(bytes[part.range])) }
    }
    judgedLines.formUnion(bytes.split(separator: 0x0a).map { $0.trimming(while: \.isSpace) })
  }

  /// Adds a line of a file that may not be at hand; the whole file knows better.
  package mutating func add(line: [UInt8], _ syntax: LiteralSyntax) {
    guard !judgedLines.contains(line[...].trimming(while: \.isSpace)) else { return }
    add(file: line, syntax)
  }

  /// Adds a line that a remedy would write: it may move a hidden value, and a new one is shown.
  package mutating func add(proposed line: [UInt8]) {
    for start in line.indices {
      for range in index.values(at: start, in: line) { add(range, of: line) }
    }
  }

  /// Adds the source lines that the stack traces and compiler messages of a log quote.
  package mutating func add(codeIn log: [UInt8]) {
    for code in quotedCode.lines(in: log) where judgedFiles.count < Self.maxQuotedLines {
      add(line: Array(code.text), code.syntax)
    }
  }

  /// Adds a value that is hidden wherever it is a whole word, unless it is of a harmless kind.
  package mutating func add(repeated value: [UInt8]) {
    guard value.count >= Self.minRepeatedBytes, !isHarmless(value) else { return }
    index.add(value, in: .anywhere)
  }

  /// Whether a value is a number, a path, a host or made of known words.
  private func isHarmless(_ value: [UInt8]) -> Bool {
    KnownWords(lists: lists, names: names).isHarmless(value[...])
  }

  /// The ranges to hide in a text; they may overlap.
  func ranges(in bytes: [UInt8]) -> [Range<Int>] {
    index.occurrences(in: bytes) + (hidesUnlabelledKeys ? unlabelledKeys(in: bytes) : [])
  }

  private mutating func add(_ range: Range<Int>, of bytes: [UInt8]) {
    let value = Array(bytes[range])
    // A parser of JSON hands on a value without its escapes, and a logger adds some.
    let escaped = value.flatMap { byte in byte.isOne(of: "\"\\") ? [0x5c, byte] : [byte] }
    let decoded =
      value.contains(0x5c)
      ? try? JSONDecoder().decode(String.self, from: Data([0x22] + value + [0x22])) : nil
    let unescaped = [SecretScanner.unescaped(value), decoded.map { text in Array(text.utf8) }]
    for form in Set([value, escaped] + unescaped.compactMap(\.self)) {
      index.add(form, in: LiteralIndex.Context.all(of: range, in: bytes)[0])
    }
  }

  /// A program that rejects a setting may name its whole line; a trace only passes a line of code.
  private func isInError(_ part: FileLiterals.Part, of bytes: [UInt8], _ syntax: LiteralSyntax)
    -> Bool
  {
    let isCode = if case .code = syntax { true } else { false }
    return errors.has(bytes[part.range]) { line, range in
      let own = LiteralIndex.Context.all(of: part.range, in: bytes)[0]
      guard LiteralIndex.Context.all(of: range, in: line).contains(own) else { return false }
      let rest = bytes[part.range.upperBound...].prefix(line.count).prefix { $0 != 0x0a }
      return isCode || part.isCredential
        || line[range.upperBound...].trimming(while: \.isSpace) == rest.trimming(while: \.isSpace)
    }
  }

  private func unlabelledKeys(in bytes: [UInt8]) -> [Range<Int>] {
    guard bytes.count >= Self.minKeyDigits else { return [] }
    let keys = KnownWords.words(of: bytes[...]).filter { word in
      guard word.count >= Self.minKeyDigits, word.allSatisfy(\.isHexDigit),
        word.contains(where: \.isLetter), !names.contains(word.lowercased)
      else { return false }
      let before = KnownWords.words(of: bytes[..<word.startIndex].suffix(80)).suffix(2)
      let isFileName = bytes.has(".", at: word.endIndex) && bytes.at(word.endIndex + 1).isLetter
      return !isFileName
        && !before.flatMap(KnownWords.forms).contains(where: lists.idLabels.contains)
    }
    return keys.map(\.indices)
  }
}

extension Redactor {
  /// The literals in a text, which only output for other people hides.
  func literalMatches(in bytes: [UInt8]) -> [Match] {
    guard hidesAddresses, let literals else { return [] }
    return literals.ranges(in: bytes).map { range in (range, bytes[range], .value) }
  }
}
