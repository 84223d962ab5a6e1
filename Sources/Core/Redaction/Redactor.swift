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
  /// The secrets that were hidden and their pseudonyms, by `identity`.
  private var pseudonyms: [[UInt8]: (secret: [UInt8], name: String)] = [:]
  /// How many different secrets of each kind were hidden.
  package private(set) var counts: [String: Int] = [:]
  /// The highest number of each kind that was given, or that a learned text had.
  private var lastNumbers: [SecretKind: Int] = [:]
  /// Whether a learned text had been redacted before.
  package private(set) var hasSeenPlaceholders = false
  /// Names each new secret, for redactors that must agree; it gets the first number that is free here.
  package var naming: (@Sendable (_ secret: [UInt8], SecretKind, _ number: Int) -> String)?
  private var known = KnownSecrets()
  private var fragments = SecretFragments()
  /// How many secrets came from `LoggedSecrets`.
  private var loggedCount = 0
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

  /// The secret for each pseudonym, to reverse a redaction.
  ///
  /// Write it only to a file that its owner alone can read. Invalid UTF-8 is replaced by U+FFFD. An
  /// encoded form maps back to what it encodes.
  package var originals: [String: String] {
    Dictionary(pseudonyms.values.map { ($0.name, String(decoding: $0.secret, as: UTF8.self)) }) {
      $1
    }
  }

  /// Remembers the secrets of a text, such as a compose file, to find them in other texts.
  package mutating func learn(_ text: String) { learn(Array(text.utf8)) }

  /// Remembers the secrets of a piece of a text, and the numbers that its placeholders have taken.
  package mutating func learn(_ bytes: [UInt8], within scalars: ScalarRanges? = nil) {
    if reserveNumbers(in: bytes) { hasSeenPlaceholders = true }
    func scan(_ text: [UInt8]) -> [Match] {
      spans(in: text).map { ($0.range, text[$0.range], $0.kind) }
    }
    for match in scalars?.matches(in: bytes, scan: scan) ?? scan(bytes) {
      remember(match.secret, match.kind)
    }
  }

  /// Remembers a text that is a secret as a whole, such as the content of a password file.
  package mutating func learn(secret text: String) {
    if !Placeholder.occurs(in: text) { remember(Array(text.utf8)[...], .secret) }
  }

  /// Remembers secrets that were found while logs were read.
  ///
  /// They get room of their own, so that they never keep out those of settings or of printed texts.
  package mutating func learn(logged secrets: [LoggedSecrets.Secret]) {
    for secret in secrets where kinds[secret.bytes] == nil && known.secret(of: secret.bytes) == nil
    {
      guard loggedCount < LoggedSecrets.capacity else { return }
      loggedCount += 1
      known.makeRoom()
      fragments.makeRoom(for: secret.bytes)
      remember(secret.bytes[...], secret.kind)
    }
  }

  /// Returns a pseudonym for each line of a text that holds nothing but secrets.
  package mutating func hide(lines text: String) -> String {
    text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline).map { line in
      let bytes = Array(line.utf8)
      let isBlank = bytes.allSatisfy(\.isSpace)
      return isBlank ? String(line) : pseudonym(of: bytes[...], .secret)
    }.joined(separator: "\n")
  }

  /// Returns the text with every secret replaced by its pseudonym.
  package mutating func redact(_ text: String) -> String {
    let bytes = Array(text.utf8)
    let found = spans(in: bytes, of: text)
    let matches = matches(in: bytes, found)
    return matches.isEmpty ? text : String(decoding: replacing(matches, in: bytes), as: UTF8.self)
  }

  /// Returns a value that may be a secret by its name alone, without its secrets.
  package mutating func redact(_ value: String, named name: String) -> String {
    let own = redact(value)
    guard own == value else { return own }
    let text = redact("\(name)=\(value)")
    return text.hasPrefix(name + "=") ? String(text.dropFirst(name.count + 1)) : own
  }

  /// Returns a piece of a text with every secret replaced; all other bytes stay what they are.
  package mutating func redact(_ bytes: [UInt8], within scalars: ScalarRanges? = nil) -> [UInt8] {
    replacing(matches(in: bytes, within: scalars), in: bytes)
  }

  /// The ranges that `redact` would replace and those of placeholders, in order.
  package func hiddenRanges(in bytes: [UInt8], within scalars: ScalarRanges? = nil) -> [Range<Int>]
  {
    let earlier = Placeholder.all(in: bytes).map { ($0.range, bytes[$0.range], $0.kind) as Match }
    return Self.merged(matches(in: bytes, within: scalars) + earlier).map(\.range)
  }

  /// The passwords, keys and tokens of a text; names and addresses are hidden too, but open nothing.
  package func credentials(in text: String) -> Set<String> {
    let found = matches(in: Array(text.utf8), within: nil).filter {
      ![.email, .user, .address].contains($0.kind)
    }
    return Set(found.map { String(decoding: $0.secret, as: UTF8.self) })
  }

  /// Whether a word looks like a key, whatever its setting is called.
  package static func mayBeKey(_ word: String) -> Bool {
    SecretValues.mayBeKey(ArraySlice(word.utf8))
  }

  /// Whether the text has a secret, or a placeholder for one.
  package func holdsSecret(_ text: String) -> Bool { !hiddenRanges(in: Array(text.utf8)).isEmpty }

  /// Whether the text repeats a secret that was recognised before; it is not scanned for new ones.
  package func holdsKnownSecret(_ bytes: [UInt8]) -> Bool { !matches(in: bytes, []).isEmpty }

  private mutating func replacing(_ matches: [Match], in bytes: [UInt8]) -> [UInt8] {
    guard !matches.isEmpty else { return bytes }
    return bytes.replacing(
      ranges: matches.map { match in
        let name = pseudonym(of: match.secret, match.kind)
        return (
          match.range, Self.isBareMember(match.range.lowerBound, of: bytes) ? "\"\(name)\"" : name
        )
      })
  }

  /// A range to replace, and its secret.
  typealias Match = (range: Range<Int>, secret: ArraySlice<UInt8>, kind: SecretKind)

  private func matches(in bytes: [UInt8], within scalars: ScalarRanges?) -> [Match] {
    guard let scalars else { return matches(in: bytes, spans(in: bytes)) }
    return Self.merged(scalars.matches(in: bytes) { matches(in: $0, spans(in: $0)) })
  }

  /// The spans that were found and the known secrets, in order.
  private func matches(in bytes: [UInt8], _ found: [SecretSpan]) -> [Match] {
    let repeated = (known.occurrences(in: bytes) + fragments.occurrences(in: bytes)).map {
      (range, secret) -> Match in (range, secret[...], kinds[secret] ?? .secret)
    }
    return Self.merged(found.map { ($0.range, bytes[$0.range], $0.kind) as Match } + repeated)
  }

  /// Sorts matches; those that overlap become one.
  private static func merged(_ all: [Match]) -> [Match] {
    guard all.count > 1 else { return all }
    var matches: [Match] = []
    for match in all.sorted(by: { $0.range.lowerBound < $1.range.lowerBound }) {
      guard var last = matches.last, match.range.lowerBound < last.range.upperBound else {
        matches.append(match)
        continue
      }
      // A long random word may be the encoded form of a known secret, which then names it.
      let isEncoded = last.kind == .secret && match.range.count > match.secret.count
      if isEncoded || match.range.count > last.range.count {
        (last.secret, last.kind) = (match.secret, match.kind)
      }
      last.range = last.range.lowerBound..<max(last.range.upperBound, match.range.upperBound)
      matches[matches.count - 1] = last
    }
    return matches
  }

  /// Whether a value is an unquoted JSON member, such as a number, whose pseudonym needs quotes.
  static func isBareMember(_ start: Int, of bytes: [UInt8]) -> Bool {
    let before = bytes[..<start].suffix(64)
    guard let colon = before.lastIndex(where: { !$0.isBlank }), bytes[colon] == UInt8(ascii: ":"),
      let quote = before[..<colon].lastIndex(where: { !$0.isBlank })
    else { return false }
    // Inside a JSON string, where quotes are escaped, a new quote would end that string.
    return bytes[quote] == UInt8(ascii: "\"") && quote > 0 && bytes[quote - 1] != UInt8(ascii: "\\")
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
    let plain = known.secret(of: Array(secret)) ?? Array(secret)
    let (key, kind) = (Self.identity(of: plain), kinds[plain] ?? kind)
    if let name = pseudonyms[key]?.name { return name }
    let number = (lastNumbers[kind] ?? 0) + 1
    if isNumbered { counts[kind.rawValue, default: 0] += 1 }
    let name = naming?(key, kind, number) ?? "<\(kind.rawValue)\(isNumbered ? "-\(number)" : "")>"
    pseudonyms[key] = (plain, name)
    reserveNumbers(in: Array(name.utf8))
    return name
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

  private mutating func remember(_ secret: ArraySlice<UInt8>, _ kind: SecretKind) {
    let key = Array(secret)
    guard kinds[key] == nil, known.secret(of: key) == nil else { return }
    kinds[key] = kind
    if kind == .privateKey { rememberLines(of: key) }
    guard kind != .user, kind != .email, kind != .address else { return }
    if ![.privateKey, .cookie, .webhook, .card].contains(kind) {
      fragments.add(key, keeping: names)
    }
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
