import Basics

/// Secrets recognised by their position: in URLs, logins, paths and PEM blocks.
extension SecretScanner {
  /// The password of a URL whose `://` is at `colon`: `amqp://guest:gu3st@rabbitmq:5672/`.
  func userInfo(at colon: Int) -> SecretSpan? {
    let start = colon + 3
    let end = authorityEnd(from: start)
    guard let at = bytes[start..<end].lastIndex(of: UInt8(ascii: "@")) else {
      return cutPassword(start, end)
    }
    let slash = bytes[start..<at].firstIndex { $0.isOne(of: "/?") }
    let userEnd = endOfVariable(in: start..<at)
    guard let mark = bytes[userEnd..<at].firstIndex(of: UInt8(ascii: ":")) else {
      guard userEnd == start else { return nil }
      // A token in place of the user: `nats://o2FEqerfN49LJsTBcQ4D@nats:4222`.
      guard slash == nil, at - start >= 16, SecretValues.looksRandom(bytes[start..<at]) else {
        return nil
      }
      return SecretSpan(range: start..<at, kind: .token)
    }
    // `host:1433;password=a@b` has settings after its port, and a regular expression has no user.
    let port = bytes.run(from: mark + 1, limit: 5, while: \.isDigit)
    if port > mark + 1 && bytes.has(";", at: port) && opensSetting(at: port + 1)
      || bytes.has("[", at: start)
    {
      return nil
    }
    // `host:8080/path/@scope` is a port and a path, not a password.
    if let slash, bytes[(mark + 1)..<max(mark + 1, slash)].allSatisfy(\.isDigit) { return nil }
    return span((mark + 1)..<at, .password)
  }

  /// The end of a leading `${USER:-app}`, whose colon separates no password; else the range's start.
  private func endOfVariable(in range: Range<Int>) -> Int {
    guard bytes.has("${", at: range.lowerBound),
      let brace = bytes[range].firstIndex(of: UInt8(ascii: "}"))
    else { return range.lowerBound }
    // The default may be a whole login: `${LOGIN:-app:secret}`.
    let colons = (range.lowerBound..<brace).filter { index in bytes.has(":", at: index) }
    guard let last = colons.last else { return brace + 1 }
    let isOperator = colons.count == 1 && bytes.at(last + 1).isOne(of: "-?+")
    return isOperator ? brace + 1 : colons[min(1, colons.count - 1)]
  }

  /// The password of a URL that was cut before its `@`: what follows the colon is no port.
  private func cutPassword(_ start: Int, _ end: Int) -> SecretSpan? {
    let mark = bytes.run(from: start, limit: end - start, while: \.isNameByte)
    guard mark < end, bytes.has(":", at: mark) else { return nil }
    let isMarked = bytes.has("…", at: end - 3)
    let password = (mark + 1)..<(isMarked ? end - 3 : end)
    let port = bytes.run(from: mark + 1, limit: 6, while: \.isDigit)
    guard port == mark + 1 || bytes.at(port).isAlphanumeric,
      isMarked || end == bytes.count && SecretValues.looksRandom(bytes[password]),
      !bytes[password].contains(where: { $0.isOne(of: "/{") })
    else { return nil }
    return span(password, .password)
  }

  /// The end of a URL's authority: a blank, a quote, a comma or the next URL.
  private func authorityEnd(from start: Int) -> Int {
    func continues(_ byte: UInt8) -> Bool {
      !byte.isSpace && !byte.isQuote && !byte.isOne(of: "<>,")
    }
    let end = bytes.run(from: start, limit: 512) { continues($0) && $0 != UInt8(ascii: ":") }
    guard bytes.has(":", at: end), !bytes.has("://", at: end) else { return end }
    let near = bytes.run(from: end + 1, limit: 512, while: continues)
    return extendedEnd(from: end + 1, near) ?? near
  }

  /// The end of an authority whose password holds a comma, an apostrophe or an angle bracket:
  /// `redis://:SJO8d5>wJAImT@cache:6379`.
  private func extendedEnd(from start: Int, _ near: Int) -> Int? {
    guard bytes.at(near).isOne(of: ",'<>"),
      !bytes[start..<near].contains(UInt8(ascii: "@")),
      near == start || !bytes[start..<near].allSatisfy(\.isDigit),
      !bytes[start..<near].contains(UInt8(ascii: "/"))
    else { return nil }
    let end = bytes.run(from: near, limit: 64) { !$0.isSpace && !$0.isOne(of: "\"@/") }
    return bytes.has("@", at: end) ? end + 1 : nil
  }

  /// The password before an `@` without a scheme: `user:password@host:5432`, Go's
  /// `user:password@tcp(host)`, Oracle's `user/password@host`.
  func dataSource(at sign: Int) -> SecretSpan? {
    guard bytes.at(sign + 1).isAlphanumeric || bytes.at(sign + 1).isOne(of: "/(") else {
      return nil
    }
    var start = bytes.run(before: sign, limit: 160) { !$0.isSpace && !$0.isQuote }
    let word = start..<sign
    guard word.count < 160, !word.contains(where: { bytes.has("://", at: $0) }) else { return nil }
    let driver = word.first { bytes.has(oneOf: [":thin:", ":oci:"], before: $0) }
    let isOracle =
      driver != nil || bytes.has("//", at: sign + 1)
      || bytes.has(oneOf: ["connect ", "sqlplus ", "expdp ", "impdp "], before: start)
    start = driver ?? start
    guard let mark = bytes[start..<sign].firstIndex(of: UInt8(ascii: isOracle ? "/" : ":")) else {
      return nil
    }
    let password = (mark + 1)..<sign
    if isOracle || bytes.has("tcp(", at: sign + 1) || bytes.has("unix(", at: sign + 1) {
      return span(password, .password)
    }
    // `image:tag@sha256:…`, `mailto:name@host` and Java's `thread:Class@42` have the same form.
    let host = bytes[(sign + 1)..<bytes.run(from: sign + 1, limit: 253, while: \.isNameByte)]
    let isHost = host.first?.isLetter == true || host.count { $0 == 0x2e } == 3
    let port = bytes.run(from: host.endIndex + 1, limit: 5, while: \.isDigit)
    let hasDatabase = bytes.has(":", at: host.endIndex) && bytes.has("/", at: port)
    guard isHost, host.count < 6 || !host.allSatisfy(\.isHexDigit),
      bytes.at(mark - 1).isAlphanumeric,
      !bytes.has("sha256:", at: sign + 1), !bytes[password].contains(where: { $0.isOne(of: ":=") }),
      !bytes.has(oneOf: ["mailto", "mail", "from", "to"], before: mark),
      hasDatabase || SecretValues.isStrong(bytes[password])
    else { return nil }
    return span(password, .password)
  }

  /// The user's name in `/home/name`, `/Users/name` and `C:\Users\name`.
  func home(at slash: Int) -> SecretSpan? {
    guard !bytes.at(slash - 1).isNameByte, bytes.at(slash + 1).isOne(of: "hU\\") else { return nil }
    for folder in ["/home/", "/Users/", "\\Users\\", "\\\\Users\\\\"]
    where bytes[slash...].starts(with: folder.utf8) {
      let start = slash + folder.utf8.count
      let end = bytes.run(from: start, limit: 64, while: \.isNameByte)
      let name = String(decoding: bytes[start..<end], as: UTF8.self)
      guard end > start, !Self.imageUsers.contains(name) else { return nil }
      return SecretSpan(range: start..<end, kind: .user)
    }
    return nil
  }

  /// A private key from `-----BEGIN RSA PRIVATE KEY-----` to its last dash, or to the end of the
  /// text.
  func pem(at dash: Int) -> SecretSpan? {
    guard bytes.has("-----BEGIN ", at: dash) else { return nil }
    let label = bytes.run(from: dash + 11, limit: 48) { $0 != UInt8(ascii: "-") && $0 != 0x0a }
    let words = bytes[(dash + 11)..<label].split(separator: 0x20)
    guard words.contains(where: { $0.elementsEqual("PRIVATE".utf8) }) else { return nil }
    var index = label
    while index < bytes.count, !bytes.has("-----END ", at: index) { index += 1 }
    guard index < bytes.count else {
      return SecretSpan(range: dash..<bytes.count, kind: .privateKey)
    }
    let tail = bytes.run(from: index + 9, limit: 48) { $0 != UInt8(ascii: "-") && $0 != 0x0a }
    let end = bytes.run(from: tail, limit: 5) { $0 == UInt8(ascii: "-") }
    return SecretSpan(range: dash..<end, kind: .privateKey)
  }

  /// Home folders of common images, which identify no person: `WORKDIR /home/node/app`.
  private static let imageUsers: Set<String> = [
    "node", "app", "appuser", "coder", "abc", "ruby", "rails", "opc", "steam", "minecraft", "user",
    "ubuntu", "runner", "git", "jovyan", "nonroot", "nobody",
    "weaviate", "postgres", "redis", "www-data", "airflow", "jenkins", "elasticsearch", "vscode",
    "Public", "Shared", "nginx", "rabbitmq", "mysql", "web", "api", "worker", "service", "python",
  ]
}
