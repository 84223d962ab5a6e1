import Basics

/// Hashes of passwords, from which the password can be guessed offline.
enum PasswordHashes {
  /// The methods of crypt(3), LDAP, PostgreSQL and Django, by their first byte.
  private static let prefixes: [UInt8: [[UInt8]]] = Dictionary(
    grouping: [
      "$1$", "$2$", "$2a$", "$2b$", "$2x$", "$2y$", "$5$", "$6$", "$7$", "$y$", "$gy$", "$apr1$",
      "$argon2", "$scrypt$", "$sha1$", "$pbkdf2", "$P$", "{SSHA", "{SHA}", "{SHA1", "{SHA2",
      "{SHA3", "{SHA5", "{SHA-", "{MD5}", "{CRYPT}", "SCRAM-SHA-256$", "pbkdf2_sha", "pbkdf2:sha",
      "pbkdf2-",
    ].map { (prefix: String) in Array(prefix.utf8) }
  ) { $0[0] }

  /// How the hashes begin, apart from MySQL's.
  static var starts: [[UInt8]] { Array(prefixes.values.joined()) + [Array("md5".utf8)] }

  /// The hash that begins at `start`: `$2b$12$…`, `{SSHA}…`.
  static func span(in bytes: [UInt8], at start: Int) -> SecretSpan? {
    guard bytes[start].isOne(of: "${Sp") else { return hexadecimal(in: bytes, at: start) }
    // The same notation marks a password that is not hashed.
    if bytes.has("{PLAIN}", at: start) || bytes.has("{CLEAR}", at: start) {
      let end = bytes.run(from: start + 7, limit: 256) { !$0.isSpace && !$0.isOne(of: ":\"") }
      let range = (start + 7)..<end
      return SecretValues.isTrivial(bytes[range]) ? nil : SecretSpan(range: range, kind: .password)
    }
    guard let prefix = prefixes[bytes[start]]?.first(where: { bytes[start...].starts(with: $0) })
    else { return nil }
    let isCrypt = bytes[start] == UInt8(ascii: "$")
    let end = bytes.run(from: start + prefix.count, limit: 256) {
      $0.isBase64Byte || $0.isOne(of: isCrypt ? "$.=," : "$.=:}")
    }
    return end - start >= 24 ? SecretSpan(range: start..<end, kind: .password) : nil
  }

  /// PostgreSQL's `md5` with 32 digits, and MySQL's `*` with 40 in upper case.
  private static func hexadecimal(in bytes: [UInt8], at start: Int) -> SecretSpan? {
    let isMySQL = bytes[start] == UInt8(ascii: "*")
    guard isMySQL || bytes.has("md5", at: start) else { return nil }
    let body = start + (isMySQL ? 1 : 3)
    let end = bytes.run(from: body, limit: 41) { $0.isHexDigit && !(isMySQL && $0.isLower) }
    return end - body == (isMySQL ? 40 : 32) ? SecretSpan(range: start..<end, kind: .password) : nil
  }
}
