import Basics

/// Replaces secrets with stable pseudonyms such as `<password-1>`.
///
/// A recognised secret is also hidden where it occurs bare, in base64 or percent-encoded, so call
/// `learn` on all texts before `redact`. Time is linear in the text; memory grows with the number
/// of distinct secrets.
package struct Redactor: Sendable {
  /// Names of services, nodes and collections, which are not redacted.
  private var names: Set<String>
  private let hidesAddresses: Bool
  /// Whether the user names in home folders are hidden; set it before the first text.
  package var hidesUsers = true
  /// Whether pseudonyms are numbered per kind.
  private let isNumbered: Bool
  /// The kind of every secret that was recognised, whether it was hidden yet or not.
  private var kinds: [[UInt8]: SecretKind] = [:]
  /// The pseudonyms of the secrets that were hidden, given in the order of first use.
  private var pseudonyms: [[UInt8]: String] = [:]
  /// How many different secrets of each kind were hidden.
  package private(set) var counts: [String: Int] = [:]
  private var known = KnownSecrets()
  private var fragments = SecretFragments()
  /// A cache of scan results by text; a report is scanned twice and repeats many texts.
  private var spans: [String: [SecretSpan]] = [:]
  private static let maxCachedTexts = 1 << 14
  /// Longer texts are chunks of a file, which are not worth caching.
  private static let maxCachedLength = 4096  // bytes

  /// - Parameters:
  ///   - names: Names that carry meaning; a password that equals one of them is only hidden
  ///     where it is used as a password.
  ///   - hidesAddresses: Whether public IP addresses are hidden too.
  ///   - isNumbered: Whether pseudonyms have numbers. Texts that are redacted apart and put together
  ///     later have none (`<password>`): a number would mean another secret in each.
  package init(
    keeping names: some Sequence<String> = [], hidesAddresses: Bool = false, isNumbered: Bool = true
  ) {
    self.names = Set(names)
    self.hidesAddresses = hidesAddresses
    self.isNumbered = isNumbered
  }

  /// Adds names that are not redacted.
  package mutating func keep(_ more: some Sequence<String>) {
    names.formUnion(more)
    spans.removeAll()
  }

  /// Exempts the user names that occur in a text from redaction.
  package mutating func keepUsers(of text: String) {
    let bytes = Array(text.utf8)
    for span in SecretScanner.spans(in: bytes) where span.kind == .user {
      keep([String(decoding: bytes[span.range], as: UTF8.self)])
    }
  }

  /// Continues the numbering after the pseudonyms in a text, so that no number is reused.
  package mutating func continueNumbering(after text: String) {
    for part in text.split(separator: "<").dropFirst() {
      guard let end = part.firstIndex(of: ">"), let dash = part[..<end].lastIndex(of: "-"),
        let number = Int(part[part.index(after: dash)..<end]),
        let kind = SecretKind(rawValue: String(part[..<dash]))
      else { continue }
      counts[kind.rawValue] = max(counts[kind.rawValue] ?? 0, min(number, 1 << 20))
    }
  }

  /// The secret for each pseudonym, to reverse a redaction.
  ///
  /// Write it only to a file that its owner alone can read. Invalid UTF-8 is replaced by U+FFFD. An
  /// encoded form maps back to what it encodes.
  package var originals: [String: String] {
    var originals: [String: String] = [:]
    for (secret, name) in pseudonyms { originals[name] = String(decoding: secret, as: UTF8.self) }
    return originals
  }

  /// Remembers the secrets of a text, such as a compose file, to find them in other texts.
  package mutating func learn(_ text: String) { learn(Array(text.utf8)) }

  /// Remembers the secrets of a piece of a text.
  package mutating func learn(_ bytes: [UInt8]) {
    for span in spans(in: bytes) { remember(bytes[span.range], span.kind) }
  }

  /// Remembers a text that is a secret as a whole, such as the content of a password file.
  package mutating func learn(secret text: String) {
    remember(Array(text.utf8)[...], .secret)
  }

  /// Returns a pseudonym for each line of a text that holds nothing but secrets.
  package mutating func hide(lines text: String) -> String {
    text.split(separator: "\n", omittingEmptySubsequences: false).map { line in
      let bytes = Array(line.utf8)
      let isBlank = bytes.allSatisfy(\.isSpace)
      return isBlank ? String(line) : pseudonym(of: bytes[...], .secret)
    }.joined(separator: "\n")
  }

  /// Returns the text with every secret replaced by its pseudonym.
  package mutating func redact(_ text: String) -> String {
    let bytes = Array(text.utf8)
    return replaced(bytes, spans(in: bytes, of: text)).map { String(decoding: $0, as: UTF8.self) }
      ?? text
  }

  /// Returns a piece of a text with every secret replaced; all other bytes stay what they are.
  package mutating func redact(_ bytes: [UInt8]) -> [UInt8] {
    replaced(bytes, spans(in: bytes)) ?? bytes
  }

  /// Replaces the given spans and known secrets with pseudonyms; nil if there are none.
  private mutating func replaced(_ bytes: [UInt8], _ found: [SecretSpan]) -> [UInt8]? {
    let replacements = matches(in: bytes, found).map { match in
      (match.range, pseudonym(of: match.secret, match.kind))
    }
    guard !replacements.isEmpty else { return nil }
    var result: [UInt8] = []
    result.reserveCapacity(bytes.count)
    var copied = 0
    for (range, name) in replacements {
      result += bytes[copied..<range.lowerBound]
      result += Self.isBareMember(range.lowerBound, of: bytes) ? "\"\(name)\"".utf8 : name.utf8
      copied = range.upperBound
    }
    result += bytes[copied...]
    return result
  }

  /// A range to replace, and its secret.
  private typealias Match = (range: Range<Int>, secret: ArraySlice<UInt8>, kind: SecretKind)

  /// The spans that were found and the known secrets, in order; those that overlap become one.
  private func matches(in bytes: [UInt8], _ found: [SecretSpan]) -> [Match] {
    let repeated = (known.occurrences(in: bytes) + fragments.occurrences(in: bytes)).map {
      (range, secret) -> Match in (range, secret[...], kinds[secret] ?? .secret)
    }
    let all = found.map { span -> Match in (span.range, bytes[span.range], span.kind) } + repeated
    var matches: [Match] = []
    for match in all.sorted(by: { $0.range.lowerBound < $1.range.lowerBound }) {
      guard var last = matches.last, match.range.lowerBound < last.range.upperBound else {
        matches.append(match)
        continue
      }
      // A long random word may be the encoded form of a known secret, which then names it.
      if last.kind == .secret || match.range.count > last.range.count {
        (last.secret, last.kind) = (match.secret, match.kind)
      }
      last.range = last.range.lowerBound..<max(last.range.upperBound, match.range.upperBound)
      matches[matches.count - 1] = last
    }
    return matches
  }

  /// Whether a value is an unquoted JSON member, such as a number, whose pseudonym needs quotes.
  private static func isBareMember(_ start: Int, of bytes: [UInt8]) -> Bool {
    let before = bytes[..<start].suffix(64)
    guard let colon = before.lastIndex(where: { !$0.isBlank }), bytes[colon] == UInt8(ascii: ":"),
      let quote = before[..<colon].lastIndex(where: { !$0.isBlank })
    else { return false }
    // Inside a JSON string, where quotes are escaped, a new quote would end that string.
    return bytes[quote] == UInt8(ascii: "\"") && quote > 0 && bytes[quote - 1] != UInt8(ascii: "\\")
  }

  /// Whether `redact` would change the text.
  package func holdsSecret(_ text: String) -> Bool {
    let bytes = Array(text.utf8)
    return !matches(in: bytes, spans(in: bytes)).isEmpty
  }

  /// Scans a text through the cache.
  private mutating func spans(in bytes: [UInt8], of text: String) -> [SecretSpan] {
    guard bytes.count <= Self.maxCachedLength else { return spans(in: bytes) }
    if let known = spans[text] { return known }
    let found = spans(in: bytes)
    if spans.count == Self.maxCachedTexts { spans.removeAll() }
    spans[text] = found
    return found
  }

  private func spans(in bytes: [UInt8]) -> [SecretSpan] {
    let secrets = SecretScanner.spans(in: bytes).filter { span in
      guard span.kind == .user else { return !isCount(span.range, in: bytes) }
      return hidesUsers && !names.contains(String(decoding: bytes[span.range], as: UTF8.self))
    }
    return hidesAddresses ? SecretSpan.merged(secrets + PublicAddress.spans(in: bytes)) : secrets
  }

  /// Whether a text is the object count of a collection that is named like a secret: `Token: 12`.
  private func isCount(_ range: Range<Int>, in bytes: [UInt8]) -> Bool {
    let name = bytes[..<range.lowerBound].dropLast(2)
    guard name.count < 256, name.first?.isUpper == true,
      bytes.has(": ", at: name.count), names.contains(String(decoding: name, as: UTF8.self))
    else { return false }
    return bytes[range].split(separator: 0x20).contains { $0.allSatisfy(\.isDigit) }
  }

  private mutating func pseudonym(of secret: ArraySlice<UInt8>, _ kind: SecretKind) -> String {
    remember(secret, kind)
    // An encoded form has the pseudonym of what it encodes.
    let key = known.secret(of: Array(secret)) ?? Array(secret)
    if let name = pseudonyms[key] { return name }
    let kind = (kinds[key] ?? kind).rawValue
    if isNumbered { counts[kind, default: 0] += 1 }
    let name = isNumbered ? "<\(kind)-\(counts[kind, default: 0])>" : "<\(kind)>"
    pseudonyms[key] = name
    return name
  }

  private mutating func remember(_ secret: ArraySlice<UInt8>, _ kind: SecretKind) {
    let key = Array(secret)
    guard kinds[key] == nil, known.secret(of: key) == nil else { return }
    kinds[key] = kind
    if kind == .privateKey { rememberLines(of: key) }
    guard kind != .user, kind != .email, kind != .address else { return }
    fragments.add(key)
    if isDistinct(secret) { known.add(key) }
    // Where a value without quotes ends is a guess; its first word may be all of the secret.
    let word = secret.prefix { !$0.isSpace }
    if word.count < secret.count, isDistinct(word), SecretValues.looksRandom(word),
      kind != .privateKey
    {
      known.add(Array(word), of: key)
    }
  }

  /// Whether a secret is searched for in all texts: `Tr0ub4dor&3`, but not `hunter2`.
  ///
  /// Short and plain words would hide ordinary text.
  private func isDistinct(_ secret: ArraySlice<UInt8>) -> Bool {
    (secret.count >= 12 || secret.count >= 8 && SecretValues.looksRandom(secret))
      && !names.contains(String(decoding: secret, as: UTF8.self))
  }

  /// Remembers each line of a private key, because a message may show a single one.
  private mutating func rememberLines(of key: [UInt8]) {
    for line in key.split(whereSeparator: { $0.isSpace || $0 == UInt8(ascii: "\\") })
    where line.count >= 32 && line.allSatisfy({ $0.isTokenByte || "+/=".utf8.contains($0) }) {
      known.add(Array(line), of: key)
    }
  }
}
