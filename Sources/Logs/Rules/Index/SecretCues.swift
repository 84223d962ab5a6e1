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
  private static let maxPasswordLength = 256

  init() {}

  /// Searches a text; a `SignatureMatcher` finds the cues of its records without another search.
  package init(in text: ByteText) {
    text.withBytes { bytes in
      Self.scanner.scan(bytes) { hit in add(wordAt: hit.offset, of: text) }
    }
  }

  /// Adds a hit of one of `LoggedSecrets.cues`, unless it is a part of a path: `/auth/login.php`.
  mutating func add(wordAt offset: Int, of text: ByteText) {
    func isOutsideName(_ index: Int) -> Bool {
      let byte = text.byte(index)
      return !byte.isTokenByte && byte != UInt8(ascii: ".")
    }
    let before = ((offset - Self.maxNameLength)..<offset).last(where: isOutsideName) ?? offset
    let end = (offset..<(offset + Self.maxNameLength)).first(where: isOutsideName) ?? offset
    let takesValue =
      text.hasPrefix("=", at: end) || text.hasPrefix(":", at: end) || text.hasPrefix(" -", at: end)
      || text.hasPrefix("hook", at: offset)
    if takesValue || !text.hasPrefix("/", at: before) { add(offset) }
  }

  /// Adds the colon of each `user:password@host`.
  fileprivate mutating func addAccounts(in text: ByteText) {
    var start = 0
    while let sign = text.firstIndex(of: UInt8(ascii: "@"), from: start) {
      let mark = (max(start, sign - Self.maxPasswordLength)..<sign).last { index in
        text[index] == 0x20 || text[index] == 0x22 || text[index] == UInt8(ascii: ":")
      }
      if let mark, text.hasPrefix(":", at: mark) { add(mark) }
      start = sign + 1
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
