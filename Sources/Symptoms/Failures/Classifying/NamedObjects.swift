import Basics
import Interpretation
import Redaction

/// Extracts the objects that a line names: quoted words, paths, addresses, variables, versions.
enum NamedObjects {
  /// The maximum number of objects of a line.
  static let maxCount = 6

  /// The objects without duplicates, quoted ones first.
  static func all(in text: String) -> [String] {
    // nginx ends an error with the address that the visitor typed, which is not what failed.
    let text = text.range(ofBytes: ", host: \"").map { String(text[..<$0.lowerBound]) } ?? text
    var objects: [String] = []
    func add(_ object: some StringProtocol) {
      let name = String(object.trimming(while: isPunctuation))
      if name.count > 1, name.count <= 120, isObject(name), !objects.contains(name) {
        objects.append(name)
      }
    }
    for quoted in quoted(in: text) where isName(quoted) { add(quoted) }
    for address in Placeholder.addresses(in: text) { add(address[...]) }
    // Each form has a mark, which most words lack.
    let marked = text.utf8.split(whereSeparator: endsWord).filter { word in
      !word.allSatisfy(\.isAlphanumeric)
    }
    for word in marked.map(Substring.init)
    where isPath(word) || isAddress(word) || isVariable(word) || isVersion(word) || isOption(word)
      || isHost(word)
    {
      add(word)
    }
    return Array(objects.prefix(maxCount))
  }

  /// The name in what a placeholder took: `directory '/a'` is `/a`, and `line 1: ls` is `ls`.
  static func name(in value: String) -> String {
    guard value.contains(" ") else { return value }
    return (quoted(in: value).first ?? value.split(separator: ": ").last).map(String.init) ?? value
  }

  /// Whether a captured value may be an object: a time or mere punctuation is none.
  static func isObject(_ name: String) -> Bool {
    let form = String(name.prefix(10).map { $0.isNumber ? "0" : $0 })
    let isTime = ["0000-00-00", "0000/00/00", "00:00:00"].contains(where: form.hasPrefix)
    return !isTime && name.contains { $0.isLetter || $0.isNumber }
  }

  private static func endsWord(_ byte: UInt8) -> Bool {
    byte <= 0x20 || !byte.isAlphanumeric && "\"'`,;()[]{}<>|=".utf8.contains(byte)
  }

  private static func isPunctuation(_ character: Character) -> Bool { ".,:;!?".contains(character) }

  /// The texts between two equal quotes.
  private static func quoted(in text: String) -> [Substring] {
    var found: [Substring] = []
    var rest = Substring(text)
    while found.count < maxCount,
      let open = rest.firstIndex(where: { $0 == "\"" || $0 == "'" || $0 == "`" })
    {
      let mark = rest[open]
      let inner = rest[rest.index(after: open)...]
      // An apostrophe follows a letter.
      let isApostrophe =
        mark == "'" && open > rest.startIndex && rest[rest.index(before: open)].isLetter
      guard !isApostrophe, let close = inner.firstIndex(of: mark) else {
        rest = inner
        continue
      }
      rest = inner[inner.index(after: close)...]
      // The keys of JSON are no names.
      if rest.first != ":" { found.append(inner[..<close]) }
    }
    return found
  }

  /// Whether a quoted text is a short name such as `"orders"`, and not JSON or a request line.
  private static func isName(_ text: Substring) -> Bool {
    !text.isEmpty && text.count <= 80 && !text.contains { "{}[]=".contains($0) }
      && text.count(where: \.isWhitespace) <= 2 && !text.holds(" HTTP/")
      && text.contains { $0.isLetter || $0.isNumber }
  }

  /// Whether a word is a path or a URL: `/etc/app/a.conf`.
  private static func isPath(_ word: Substring) -> Bool {
    word.count > 2 && (word.hasPrefix("/") || word.hasPrefix("./") || word.holds("://"))
      && word.contains(where: \.isLetter)
  }

  /// Whether a word is a host with a port: `db:5432`, but not `12:30`.
  private static func isAddress(_ word: Substring) -> Bool {
    guard let colon = word.lastIndex(of: ":") else { return false }
    let port = word[word.index(after: colon)...].prefix(while: \.isNumber)
    let host = word[..<colon]
    return (2...5).contains(port.count) && !host.isEmpty && !host.contains(":")
      && host.allSatisfy { $0.isLetter || $0.isNumber || "._-".contains($0) }
      && !(host.count <= 2 && host.allSatisfy(\.isNumber))
      && !isSourceFile(String(host))
  }

  static func isSourceFile(_ name: String) -> Bool {
    sourceExtensions.contains(where: name.hasSuffix)
  }

  /// The extensions of source files: `main.go:80` is not an address.
  private static let sourceExtensions = [
    ".go", ".py", ".js", ".ts", ".rb", ".rs", ".c", ".cc", ".cpp", ".java", ".php", ".lua", ".ex",
  ]

  /// Whether a word is an environment variable: `DB_PASSWORD`.
  private static func isVariable(_ word: Substring) -> Bool {
    let name = word.drop { $0 == "$" }
    return name.count > 3 && name.contains("_") && name.first?.isLetter == true
      && name.allSatisfy { $0.isUppercase || $0.isNumber || $0 == "_" }
  }

  /// Whether a word is a version of three numbers: `1.25.0`.
  private static func isVersion(_ word: Substring) -> Bool {
    let name = word.drop { "vV".contains($0) }
    let parts = name.split(separator: ".", omittingEmptySubsequences: false)
    return parts.count == 3
      && parts.allSatisfy { !$0.isEmpty && $0.count < 4 && $0.allSatisfy(\.isNumber) }
  }

  /// Whether a word is a host name such as `telemetry.weaviate.io`, and not a Java package.
  private static func isHost(_ word: Substring) -> Bool {
    let parts = word.split(separator: ".", omittingEmptySubsequences: false)
    guard parts.count > 2, let last = parts.last, (2...6).contains(last.count),
      !["com", "org", "net", "io", "java", "javax", "jdk", "sun"].contains(parts[0])
    else { return false }
    return last.allSatisfy(\.isLowercase)
      && word.allSatisfy { $0.isLowercase || $0.isNumber || ".-".contains($0) }
  }

  /// Whether a word is a long option: `--fast`.
  private static func isOption(_ word: Substring) -> Bool {
    word.hasPrefix("--") && word.count > 4 && word.dropFirst(2).first?.isLetter == true
  }
}
