import Basics

/// What a statement says about a literal: that it is used as a secret, or that it may be.
struct SecretUse {
  let kind: SecretKind
  /// If false, the literal also has to look like a secret.
  var isCertain: Bool = true

  var uncertain: SecretUse { SecretUse(kind: kind, isCertain: false) }

  /// Whether a literal with this use has to be hidden.
  func hides(_ value: ArraySlice<UInt8>) -> Bool {
    guard value.contains(where: { byte in byte.isAlphanumeric || byte >= 0x80 }),
      !SecretValues.isTrivial(value), !SecretValues.isPath(value),
      !SecretValues.isAddress(value, needsScheme: true),
      !Self.isTechnicalTerm(value), !Self.isScheme(value), !Self.isValidationText(value)
    else { return false }
    if isCertain { return true }
    return SecretValues.looksRandom(value) && value.contains(where: \.isDigit)
      && !value.contains(where: \.isSpace) && !ReadableText.isIdentifier(value)
  }

  /// Whether a literal names an algorithm, an encoding or a scheme: `HS256`, `utf-8`, `Bearer `.
  private static func isTechnicalTerm(_ value: ArraySlice<UInt8>) -> Bool {
    let words = value.split { byte in !byte.isLetter }
    return !words.isEmpty && value.count(where: \.isDigit) <= 4
      && words.allSatisfy { word in technicalTerms.contains(word.lowercased) }
  }

  /// Whether a literal is the word before a token in a header: `"Key " + apiKey`.
  private static func isScheme(_ value: ArraySlice<UInt8>) -> Bool {
    value.last == UInt8(ascii: " ") && value.first?.isUpper == true
      && value.dropLast().allSatisfy { byte in byte.isLetter || byte == UInt8(ascii: "-") }
  }

  /// Whether a literal is a rule or message for a form field: `required|min:8`.
  private static func isValidationText(_ value: ArraySlice<UInt8>) -> Bool {
    let words = value.split { byte in byte.isOne(of: " |.") }
    return words.count > 1 && words.contains { word in validationWords.contains(word.lowercased) }
  }

  private static let technicalTerms: Set<String> = [
    "sha", "md", "hs", "rs", "es", "aes", "cbc", "gcm", "rsa", "hmacsha", "pbkdf", "bcrypt",
    "argon", "utf", "ascii", "hex", "base", "bearer", "basic", "hashed",
  ]
  private static let validationWords: Set<String> = [
    "required", "invalid", "incorrect", "match", "characters", "nullable", "expired",
  ]
}

extension SecretUse {
  /// The use of a value that is stored under a key path such as `["config", "Jwt", "Key"]`.
  init?(path: [ArraySlice<UInt8>]) {
    let parts = path.suffix(2).flatMap { name in name.split { byte in byte.isOne(of: ".:") } }
    guard let name = parts.last, name.allSatisfy(\.isTokenByte) else { return nil }
    if let parent = parts.dropLast().last, let kind = SecretNames.kind(ofKey: name, in: parent) {
      self.init(kind: kind)
      return
    }
    guard let hint = SecretNames.hint(of: name) else { return nil }
    self.init(kind: hint.kind, isCertain: hint.isCertain && !hint.mayBeSetting)
  }
}

extension SecretNames {
  /// The kind of secret under a general key that only its parent makes a secret, as in `Jwt.Key`.
  package static func kind(ofKey key: ArraySlice<UInt8>, in parent: ArraySlice<UInt8>)
    -> SecretKind?
  {
    guard key.count <= 7, ["key", "value", "default"].contains(key.lowercased) else { return nil }
    let subject = words(of: parent).filter { word in
      !["settings", "options", "config"].contains(word)
    }
    // `secretKeyRef.key` names an entry, and is no secret itself.
    guard let last = subject.last else { return nil }
    return kind(of: Array("\(last)_\(key.lowercased)".utf8))
      ?? (last == "tokens" || last == "authentication" ? .secret : nil)
  }
}
