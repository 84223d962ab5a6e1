import Basics

/// The names that stand for hidden secrets, such as `<password-1>`; a secret keeps its name.
package struct Pseudonyms: Sendable {
  /// Names each new secret, for redactors that must agree; it gets the first number that is free here.
  package var naming: (@Sendable (_ secret: [UInt8], SecretKind, _ number: Int) -> String)?
  /// How many different secrets of each kind were hidden.
  package private(set) var counts: [String: Int] = [:]
  /// Whether a learned text had been redacted before.
  package private(set) var hasSeenPlaceholders: Bool = false
  /// Whether names are numbered per kind.
  private let isNumbered: Bool
  /// The secrets that were hidden and their names, by `identity`.
  private var given: [[UInt8]: (secret: [UInt8], name: String)] = [:]
  /// The highest number of each kind that was given, or that a learned text had.
  private var lastNumbers: [SecretKind: Int] = [:]

  init(isNumbered: Bool) { self.isNumbered = isNumbered }

  /// The secret for each name, to reverse a redaction.
  ///
  /// Write it only to a file that its owner alone can read. Invalid UTF-8 is replaced by U+FFFD. An
  /// encoded form maps back to what it encodes.
  package var originals: [String: String] {
    let pairs = given.values.map { secret, name in (name, String(decoding: secret, as: UTF8.self)) }
    return Dictionary(pairs) { _, later in later }
  }

  mutating func name(of secret: [UInt8], _ kind: SecretKind) -> String {
    let key = Self.identity(of: secret)
    if let name = given[key]?.name { return name }
    let number = (lastNumbers[kind] ?? 0) + 1
    if isNumbered { counts[kind.rawValue, default: 0] += 1 }
    let name = naming?(key, kind, number) ?? "<\(kind.rawValue)\(isNumbered ? "-\(number)" : "")>"
    given[key] = (secret, name)
    reserveNumbers(in: Array(name.utf8))
    return name
  }

  mutating func notePlaceholders(in bytes: [UInt8]) {
    if reserveNumbers(in: bytes) { hasSeenPlaceholders = true }
  }

  /// Keeps the numbers of a text's placeholders from new secrets; returns whether it has any.
  @discardableResult
  private mutating func reserveNumbers(in bytes: [UInt8]) -> Bool {
    let all = Placeholder.all(in: bytes)
    for each in all { lastNumbers[each.kind] = max(lastNumbers[each.kind] ?? 0, each.number) }
    return !all.isEmpty
  }

  /// What the spellings of a secret in JSON, YAML, a compose file and a URL have in common.
  private static func identity(of secret: [UInt8]) -> [UInt8] {
    var result: [UInt8] = []
    for byte in (SecretScanner.unescaped(secret) ?? secret).percentDecoded
    where !byte.isBackslash && !(byte.isOne(of: "$'") && byte == result.last) {
      result.append(byte)
    }
    return result
  }
}
