import Basics

/// Passwords recognised by the account beside them: `auth("root", "…")`, `("admin", "…")`,
/// connection calls, and `host:port:database:user:password`.
extension SecretScanner {
  /// The random-looking string arguments of a call that logs in or connects:
  /// `mysqli_connect('db', 'root', 'juniper95')`.
  ///
  /// A pair that begins with a well-known account counts too.
  func loginArguments(at bracket: Int) -> [SecretSpan] {
    var arguments: [Range<Int>?] = []
    var index = bracket
    while arguments.count < 6, index == bracket || bytes.has(",", at: index) {
      let start = bytes.run(from: index + 1, limit: 40, while: \.isSpace)
      let text = string(at: start)
      arguments.append(text?.content)
      index = text?.end ?? endOfExpression(from: start)
    }
    guard arguments.contains(where: { $0 != nil }) else { return [] }
    guard arguments.count > 1 else {
      // Redis' clients take the password alone: `redis:auth("Cobalt86BDvM")`.
      guard bytes.has("auth", at: bracket - 4), let only = arguments.first ?? nil,
        SecretValues.isStrong(bytes[only])
      else { return [] }
      return [SecretSpan(range: only, kind: .password)]
    }
    let nameStart = bytes.run(before: bracket, limit: 40) { $0.isTokenByte || $0 == 0x3d }
    let callee = bytes[nameStart..<bracket].lowercased
    let isLogin =
      ["auth", "login", "credential"].contains { callee.containsBytes(of: $0) }
      || arguments.count == 2
        && arguments[0].map { Self.accounts.contains(bytes[$0].lowercased) } == true
    let connectWords = ["connect", "construct", "bind", "redis"] + Self.takingPasswordThird
    guard isLogin || connectWords.contains(where: { callee.containsBytes(of: $0) }) else {
      return []
    }
    let isPair =
      arguments.count == 2
      && bytes.has(oneOf: ["auth", "auth=", "login", "credentials"], before: bracket)
    let isThirdPassword = Self.takingPasswordThird.contains { callee.hasSuffix($0) }
    let third = isThirdPassword && arguments.count > 2 && arguments[1] != nil ? arguments[2] : nil
    // A connection takes a host and a user first.
    return arguments.dropFirst(isLogin ? 1 : 2).compactMap { argument in
      guard let argument,
        SecretValues.looksRandom(bytes[argument]) || isPair && argument.count >= 8
          || argument == third && argument.count >= 4,
        !bytes[argument].contains(where: \.isSpace), !opensSetting(at: argument.lowerBound)
      else { return nil }
      return span(argument, .password)
    }
  }

  /// The end of an argument that is no string: `$host`, `os.getenv("HOST")`, `Object(Class)`.
  private func endOfExpression(from start: Int) -> Int {
    let name = bytes.run(from: start, limit: 64) { $0.isNameByte || $0 == 0x24 }
    guard name > start, bytes.at(name).isOne(of: "([") else { return name }
    return bytes.run(from: name, limit: 128) { !$0.isOne(of: ")]\n") } + 1
  }

  /// The ends of the names of calls that take a server, a user and a password, in this order.
  private static let takingPasswordThird: [String] = [
    "connect", "getconnection", "pdo", "mysqli", "sequelize", "ftp", "create_user",
    "create_superuser",
  ]

  /// Well-known accounts: `connected with ("admin", "…")`.
  private static let accounts: Set<String> = [
    "admin", "administrator", "root", "user", "postgres", "elastic", "neo4j", "guest", "sa",
  ]

  /// The password of a `.pgpass` line that begins at `start`: `db:5432:*:repl:thistlecanyon`.
  func passwordLine(at start: Int) -> SecretSpan? {
    guard start == 0 || bytes[start - 1].isSpace || bytes[start - 1].isQuote else { return nil }
    var port = start..<start
    var next = start
    for field in 0..<4 {
      let end = bytes.endOfWord(from: next, with: "_-.*", limit: 128)
      guard end > next, bytes.has(":", at: end) else { return nil }
      if field == 1 { port = next..<end }
      next = end + 1
    }
    let end = bytes.run(from: next, limit: 128) { !$0.isSpace && !$0.isQuote }
    let isPort = bytes[port].allSatisfy(\.isDigit) && port.count >= 4
    // Groups of an IPv6 address are shorter than a password.
    guard isPort || bytes[port].elementsEqual("*".utf8),
      !bytes[next..<end].contains(UInt8(ascii: ":")),
      SecretValues.looksRandom(bytes[next..<end]) || bytes[start..<next].contains(UInt8(ascii: "*"))
    else { return nil }
    return span(next..<end, .password)
  }
}
