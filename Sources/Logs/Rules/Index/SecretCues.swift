import Basics
package import LogStream
import Matching
package import Redaction

/// Where a record may label a secret; only such records are scanned while a log is read.
package struct SecretCues: Sendable {
  /// From the first cue to the last.
  fileprivate var range: Range<Int>?

  private static let scanner = LiteralScanner(LoggedSecrets.cues, isFolding: true)
  private static let maxNameLength = 64
  private static let minSecretLength = 8
  private static let maxPasswordLength = 256

  init() {}

  /// Searches a text; a `SignatureMatcher` finds the cues of its records without another search.
  package init(in text: ByteText) {
    text.withBytes { bytes in
      Self.scanner.scan(bytes) { hit in add(wordAt: hit.offset, of: text) }
    }
  }

  /// Adds a hit of one of `LoggedSecrets.cues`, unless it labels nothing: `/auth/login.php`, `stopwords`.
  mutating func add(wordAt offset: Int, of text: ByteText) {
    if text.hasPrefix("tokeniz", at: offset) || text.hasPrefix("topword", at: offset - 2) { return }
    func isOutsideName(_ index: Int) -> Bool {
      let byte = text.byte(index)
      return !byte.isTokenByte && byte != UInt8(ascii: ".")
    }
    let before = ((offset - Self.maxNameLength)..<offset).last(where: isOutsideName) ?? offset
    let end = (offset..<(offset + Self.maxNameLength)).first(where: isOutsideName) ?? offset
    if Self.hasShortValue(text.dropping(end)) { return }
    if text.hasPrefix(":\"", at: before - 1), Self.beginsOtherMember(text.dropping(end)) { return }
    let takesValue =
      text.hasPrefix("=", at: end) || text.hasPrefix(":", at: end) || text.hasPrefix(" -", at: end)
      || text.hasPrefix("hook", at: offset)
    if takesValue || !text.hasPrefix("/", at: before) { add(offset) }
  }

  /// Whether a name of JSON has a text that is too short to be looked for elsewhere: `"key":"id"`.
  private static func hasShortValue(_ rest: ByteText) -> Bool {
    guard rest.hasPrefix("\":\"") else { return false }
    let value = rest.dropping(3)[0..<minSecretLength]
    return value.hasPrefix("\"", at: value.end(from: 0) { $0.isTokenByte })
  }

  /// Whether a text of JSON is followed by a member that is not its value: `"sort_key","type":`.
  private static func beginsOtherMember(_ rest: ByteText) -> Bool {
    rest.hasPrefix("\",\"") && !rest[0..<maxNameLength].contains("alue\":")
  }

  /// Adds the colon of each `user:password@host`.
  fileprivate mutating func addAccounts(in text: ByteText) {
    var start = 0
    while let sign = text.firstIndex(of: UInt8(ascii: "@"), from: start) {
      defer { start = sign + 1 }
      // Java writes a line number there: `main:Server@42`.
      let number = text.end(from: sign + 1) { $0.isDigit }
      guard number == sign + 1 || text.byte(number).isLetter || text.hasPrefix(".", at: number)
      else { continue }
      let mark = (max(start, sign - Self.maxPasswordLength)..<sign).last { index in
        text[index] == 0x20 || text[index] == 0x22 || text[index] == UInt8(ascii: ":")
      }
      if let mark, text.hasPrefix(":", at: mark) { add(mark) }
    }
  }

  private mutating func add(_ offset: Int) {
    range = min(offset, range?.lowerBound ?? offset)..<max(offset + 1, range?.upperBound ?? 0)
  }
}

extension LoggedSecrets {
  /// Adds the secrets of a record, if it has a cue or an account with a password.
  package mutating func take(_ text: ByteText, cues: SecretCues) {
    var cues = cues
    cues.addAccounts(in: text)
    guard let range = cues.range else { return }
    text.withBytes { bytes in read(bytes, cues: range) }
  }
}
