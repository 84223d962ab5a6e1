import Basics

/// Replaces secrets with stable pseudonyms such as `<password-1>`.
///
/// A recognised secret is also hidden where it occurs bare, in base64 or percent-encoded, so call
/// `learn` on all texts before `redact`. Time is linear in the text; memory grows with the number
/// of distinct secrets.
package struct Redactor: Sendable {
  /// Names of services, nodes and collections, which are not redacted.
  private var names: Set<String>
  /// Whether public IP addresses are hidden, as in all that is meant for other people.
  package var hidesAddresses: Bool { didSet { spans.removeAll() } }
  /// The networks of the stack's containers, whose addresses stay even in a public range.
  private var networks: [IPNetwork] = []
  private static let maxNetworks = 256
  /// Whether the user names in home folders are hidden; set it before the first text.
  package var hidesUsers = true
  /// The kind of every secret that was recognised, whether it was hidden yet or not.
  private var kinds: [[UInt8]: SecretKind] = [:]
  package var pseudonyms: Pseudonyms
  /// The secrets that files had earlier, and that a log may still hold.
  package var formerSecrets: HashedSecrets?
  /// The secrets that the scans of merged parts have found.
  package var secretsOfParts: PartSecretIndex?
  private var known = KnownSecrets()
  /// The secrets that are searched for in all texts, in the order in which they were found.
  private var searched: [LoggedSecrets.Secret] = []
  private var fragments = SecretFragments()
  private var sourceLines = KnownLines()
  /// The literals of the project's files, which are hidden whenever addresses are.
  package var literals: HiddenLiterals?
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
    pseudonyms = Pseudonyms(isNumbered: isNumbered)
  }

  /// Adds names that are not redacted.
  package mutating func keep(_ more: some Sequence<String>) {
    names.formUnion(more)
    spans.removeAll()
  }

  /// Exempts the addresses of a network of containers, given as `ADDRESS/BITS` or as one address.
  package mutating func keep(network text: String) {
    guard let network = IPNetwork(ArraySlice(text.utf8)), network.prefixLength >= 8,
      networks.count < Self.maxNetworks, PublicAddress.isPublic(network, outside: networks)
    else { return }
    networks.append(network)
    spans.removeAll()
  }

  /// Exempts the user names that occur in a text from redaction.
  package mutating func keepUsers(of text: String) {
    let bytes = Array(text.utf8)
    for span in SecretScanner.spans(in: bytes) where span.kind == .user {
      keep([String(decoding: bytes[span.range], as: UTF8.self)])
    }
  }

  /// The hashes of the secrets that are searched for in all texts; nil without any.
  package var partSecrets: PartSecrets? { PartSecrets(searched) }

  /// Remembers the secrets of a text, such as a compose file, to find them in other texts.
  package mutating func learn(_ text: String) { learn(Array(text.utf8)) }

  /// Remembers the secrets of a piece of a text, and the numbers that its placeholders have taken.
  package mutating func learn(_ bytes: [UInt8], within scalars: ScalarRanges? = nil) {
    guard let scalars else { return learn(scan(bytes)) }
    pseudonyms.notePlaceholders(in: bytes)
    if let code = scalars.code { sourceLines.add(code, of: bytes) }
    let found =
      scalars.code.map { code in Self.matches(of: code.secrets, in: bytes) }
      ?? scalars.matches(in: bytes, scan: recognizedMatches)
    for match in found { remember(match.secret, match.kind) }
  }

  package mutating func learn(_ text: ScannedText) {
    pseudonyms.notePlaceholders(in: text.bytes)
    sourceLines.addTraceback(text.bytes)
    let found = correctingSourceLines(Self.matches(of: text.spans, in: text.bytes), in: text.bytes)
    for match in found { remember(match.secret, match.kind) }
  }

  /// Remembers a text that is a secret as a whole, such as the content of a password file.
  package mutating func learn(secret text: String) {
    if !Placeholder.occurs(in: text) { remember(Array(text.utf8)[...], .secret) }
  }

  /// Remembers that some slices of a line are secret wherever that line is quoted.
  package mutating func learn(line: String, hiding parts: [Substring]) {
    guard !parts.isEmpty else { return }
    let bytes = Array(line.utf8)
    let hidden = parts.map { part in
      let start = line[..<part.startIndex].utf8.count
      return SecretSpan(range: start..<(start + part.utf8.count), kind: .secret)
    }
    let secrets = SecretSpan.merged(spans(in: bytes) + hidden)
    sourceLines.add(SourceCode(texts: [bytes.indices], secrets: secrets), of: bytes)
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
  package mutating func redact(_ text: String) -> String { redact(text, alsoHiding: []) }

  /// Returns the text without its secrets, and without the parts that the caller knows to be secret.
  package mutating func redact(_ text: String, alsoHiding parts: [String]) -> String {
    let bytes = Array(text.utf8)
    if bytes.contains(0x0a) { sourceLines.addTraceback(bytes) }
    if hidesAddresses { literals?.add(codeIn: bytes) }
    let found = spans(in: bytes, of: text)
    var matches = correctingSourceLines(matches(in: bytes, found), in: bytes)
    for part in parts.map({ part in Array(part.utf8) }) where !part.isEmpty {
      // A short value may also be a part of a name in the same line.
      let isHidden = matches.contains { match in
        bytes[match.range].trimming(while: \.isBlank) == part[...]
      }
      guard !isHidden, let range = bytes.ranges(of: part).last else { continue }
      matches = Self.merged(matches + [(range, bytes[range], .secret)])
    }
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

  package mutating func redact(_ text: ScannedText) -> [UInt8] {
    replacing(matches(in: text), in: text.bytes)
  }

  /// The ranges that `redact` would replace and those of placeholders, in order.
  package func hiddenRanges(in bytes: [UInt8], within scalars: ScalarRanges? = nil) -> [Range<Int>]
  {
    Self.ranges(of: matches(in: bytes, within: scalars), andPlaceholdersIn: bytes)
  }

  /// The passwords, keys and tokens of a text; names and addresses are hidden too, but open nothing.
  package func credentials(in text: String) -> Set<String> {
    let found = matches(in: Array(text.utf8), within: nil).filter { !$0.kind.isPersonal }
    return Set(found.map { String(decoding: $0.secret, as: UTF8.self) })
  }

  /// Whether a word looks like a key, whatever its setting is called.
  package static func mayBeKey(_ word: String) -> Bool {
    SecretValues.mayBeKey(ArraySlice(word.utf8))
  }

  /// The words of a text that look like generated keys, whatever they are called.
  package static func keys(in text: String) -> [String] {
    let bytes = ArraySlice(text.utf8)
    return SecretValues.keys(in: bytes).map { key in
      String(decoding: bytes[key.range], as: UTF8.self)
    }
  }

  /// Whether the text has a secret, or a placeholder for one.
  package func holdsSecret(_ text: String) -> Bool { !hiddenRanges(in: Array(text.utf8)).isEmpty }

  /// Whether the text has a known secret or an address to hide, which its shape cannot rule out.
  package func holdsKnownSecret(_ bytes: [UInt8]) -> Bool {
    !matches(in: bytes, []).isEmpty
      || hidesAddresses && !PublicAddress.spans(in: bytes, outside: networks).isEmpty
  }

  mutating func replacing(_ matches: [Match], in bytes: [UInt8]) -> [UInt8] {
    guard !matches.isEmpty else { return bytes }
    return bytes.replacing(
      ranges: Self.keepingPlaceholdersWhole(matches, in: bytes).map { match in
        let name = pseudonym(of: match.secret, match.kind)
        return (
          match.range, Self.isBareMember(match.range.lowerBound, of: bytes) ? "\"\(name)\"" : name
        )
      })
  }

  private func matches(in bytes: [UInt8], within scalars: ScalarRanges?) -> [Match] {
    guard let scalars else { return matches(in: scan(bytes)) }
    if let code = scalars.code { return matches(in: bytes, asCode: code) }
    return Self.merged(scalars.matches(in: bytes) { text in matches(in: text) })
  }

  private func matches(in text: ScannedText) -> [Match] {
    correctingSourceLines(matches(in: text.bytes, text.spans), in: text.bytes)
  }

  /// The secrets that the rules recognise in a text.
  func recognizedMatches(in bytes: [UInt8]) -> [Match] {
    Self.matches(of: spans(in: bytes), in: bytes)
  }

  /// The same, and the known secrets, in order.
  func matches(in bytes: [UInt8]) -> [Match] { matches(in: bytes, spans(in: bytes)) }

  /// The spans that were found and the known secrets, in order.
  private func matches(in bytes: [UInt8], _ found: [SecretSpan]) -> [Match] {
    var repeated = (known.occurrences(in: bytes) + fragments.occurrences(in: bytes)).map {
      (range, secret) -> Match in (range, secret[...], kinds[secret] ?? .secret)
    }
    repeated += literalMatches(in: bytes)
    let former = (formerSecrets?.ranges(in: bytes) ?? []).filter { isDistinct(bytes[$0]) }
      .map { SecretSpan(range: $0, kind: .secret) }
    let ofParts = (secretsOfParts?.matches(in: bytes) ?? []).filter { match in
      isDistinct(match.secret)
    }
    return Self.merged(Self.matches(of: found + former, in: bytes) + repeated + ofParts)
  }

  /// The secrets of source code; a secret from another text counts only in strings and comments.
  private func matches(in bytes: [UInt8], asCode code: SourceCode) -> [Match] {
    let addresses = hidesAddresses ? PublicAddress.spans(in: bytes, outside: networks) : []
    let repeated = matches(in: bytes, addresses).filter { match in code.isText(match.range) }
    let own = code.secrets.filter { span in isHidden(span, in: bytes) }
    return Self.merged(Self.matches(of: own, in: bytes) + repeated)
  }

  /// Replaces the matches in each line that is known to be source code by those of that code.
  private func correctingSourceLines(_ found: [Match], in bytes: [UInt8]) -> [Match] {
    let lines = sourceLines.occurrences(in: bytes)
    guard !lines.isEmpty else { return found }
    var corrected = found.filter { match in
      let index = lines.insertionIndex { line in line.range.upperBound <= match.range.lowerBound }
      return index == lines.count || match.range.clamped(to: lines[index].range) != match.range
    }
    for (range, code) in lines {
      corrected += matches(in: Array(bytes[range]), asCode: code).map { match in
        let start = range.lowerBound + match.range.lowerBound
        return (start..<(start + match.range.count), match.secret, match.kind)
      }
    }
    return Self.merged(corrected)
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

  /// Scans a text through the cache.
  private mutating func spans(in bytes: [UInt8], of text: String) -> [SecretSpan] {
    guard bytes.count <= Self.maxCachedLength else { return spans(in: bytes) }
    if let known = spans[text] { return known }
    let found = spans(in: bytes)
    if spans.count == Self.maxCachedTexts { spans.removeAll() }
    spans[text] = found
    return found
  }

  func spans(in bytes: [UInt8]) -> [SecretSpan] {
    let secrets = SecretScanner.spans(in: bytes).filter { span in isHidden(span, in: bytes) }
    guard hidesAddresses else { return secrets }
    return SecretSpan.merged(secrets + PublicAddress.spans(in: bytes, outside: networks))
  }

  private func isHidden(_ span: SecretSpan, in bytes: [UInt8]) -> Bool {
    guard span.kind == .user else { return !isCount(span.range, in: bytes) }
    return hidesUsers && !names.contains(String(decoding: bytes[span.range], as: UTF8.self))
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
    return pseudonyms.name(of: plain, kinds[plain] ?? kind)
  }

  mutating func remember(_ secret: ArraySlice<UInt8>, _ kind: SecretKind) {
    let key = Array(secret)
    guard kind != .value, kinds[key] == nil, known.secret(of: key) == nil else { return }
    kinds[key] = kind
    if kind == .privateKey { rememberLines(of: key) }
    guard !kind.isPersonal else { return }
    // A date of birth is also the date of other things.
    if kind == .personal, ReadableText.isDate(secret) { return }
    if ![.privateKey, .cookie, .webhook, .card, .iban, .oneTimeCode, .personal].contains(kind) {
      fragments.add(key, keeping: names)
    }
    if isDistinct(secret) {
      known.add(key)
      noteSearched(key, kind)
    }
    // Where a value without quotes ends is a guess; its first word may be all of the secret.
    let word = secret.prefix { !$0.isSpace }
    if word.count < secret.count, isDistinct(word), SecretValues.looksRandom(word),
      kind != .privateKey
    {
      known.add(Array(word), of: key)
      noteSearched(Array(word), kind)
    }
  }

  private mutating func noteSearched(_ bytes: [UInt8], _ kind: SecretKind) {
    guard searched.count < 2 * LoggedSecrets.capacity else { return }
    searched.append(LoggedSecrets.Secret(bytes: bytes, kind: kind))
  }

  private func isDistinct(_ secret: ArraySlice<UInt8>) -> Bool {
    Self.isSearchable(secret) && !names.contains(String(decoding: secret, as: UTF8.self))
  }

  /// Whether a secret is searched for in all texts: `Tr0ub4dor&3` and `m4rmot`, but not `hunter2`.
  ///
  /// Short and plain words would hide ordinary text.
  static func isSearchable(_ secret: ArraySlice<UInt8>) -> Bool {
    let hasInnerDigit = secret.trimming(while: \.isDigit).contains(where: \.isDigit)
    let minRandomBytes = hasInnerDigit && secret.allSatisfy(\.isAlphanumeric) ? 6 : 8
    let isGroupedNumber =
      secret.count(where: \.isDigit) >= 9
      && secret.allSatisfy { byte in byte.isDigit || byte.isOne(of: "- ") }
    return secret.count >= 12 || isGroupedNumber
      || secret.count >= minRandomBytes && SecretValues.looksRandom(secret)
  }

  /// Remembers each line of a private key, because a message may show a single one.
  private mutating func rememberLines(of key: [UInt8]) {
    for line in key.split(whereSeparator: { $0.isSpace || $0 == UInt8(ascii: "\\") })
    where line.count >= 32 && line.allSatisfy({ $0.isTokenByte || "+/=".utf8.contains($0) }) {
      known.add(Array(line), of: key)
    }
  }
}
