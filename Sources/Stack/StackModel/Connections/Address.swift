import Basics
import Redaction

/// An address within a text, with each part as a slice of that text.
///
/// It reads URLs, JDBC URLs, `host:port`, Go's MySQL form, and the `key=value` lists of libpq, PDO
/// and ADO.NET.
struct Address {
  /// In lower case, without `jdbc:`; nil for `host:port` and for lists of an unknown server.
  var scheme: String?
  var host: Substring
  var port: Substring?
  var user: Substring?
  var password: Substring?
  var database: Substring?
  /// What follows `?`, or all of a list, by key in lower case.
  var options: [String: Substring] = [:]
  /// Whether the login stands before `@` in a URL, or would.
  var hasLoginInURL = false
  var isList = false

  private static let hostKeys = ["host", "server", "data source", "address"]
  private static let userKeys = ["user", "username", "user id", "userid", "uid"]
  private static let passwordKeys = ["password", "pwd"]
  private static let databaseKeys = ["dbname", "database", "databasename", "initial catalog"]

  /// The addresses in a text; a word without a port is a host only with `allowsBareHost`.
  static func all(in value: Substring, allowsBareHost: Bool) -> [Address] {
    guard value.utf8.count <= 2048,
      allowsBareHost || value.utf8.contains(where: { ":=@".utf8.contains($0) })
    else { return [] }
    let text = value.trimmingPrefix("jdbc:")
    if let go = goMySQL(text) { return [go] }
    let scheme = text.prefix { $0.isLetter || $0.isNumber || "+-.".contains($0) }
    if !scheme.isEmpty, text[scheme.endIndex...].hasPrefix("://") {
      var addresses = url(scheme.lowercased(), text[scheme.endIndex...].dropFirst(3))
      if text.startIndex != value.startIndex {
        for index in addresses.indices { addresses[index].hasLoginInURL = false }
      }
      return addresses
    }
    if text.contains("=") { return list(text).map { [$0] } ?? [] }
    let parts = text.split(separator: ",", omittingEmptySubsequences: false).prefix(32)
    let hosts = parts.compactMap { hostAndPort($0, allowsBareHost: allowsBareHost) }
    return hosts.count == parts.count ? hosts : []
  }

  private static func url(_ scheme: String, _ rest: Substring) -> [Address] {
    let authority = rest.prefix { !"/?#;".contains($0) }
    let tail = rest[authority.endIndex...]
    let at = authority.lastIndex(of: "@")
    let login =
      at.map {
        authority[..<$0].split(separator: ":", maxSplits: 1, omittingEmptySubsequences: false)
      } ?? []
    let path = tail.first == "/" ? tail.dropFirst().prefix { !"?#;".contains($0) } : ""
    let options = pairs(tail.drop { !"?;".contains($0) }, separators: "?&;")
    let hosts = at.map { authority[$0...].dropFirst() } ?? authority
    return hosts.split(separator: ",").prefix(32).compactMap { part in
      guard var address = hostAndPort(part, allowsBareHost: true) else { return nil }
      address.take(options)
      address.scheme = scheme
      address.hasLoginInURL = address.user == nil && address.password == nil
      address.user = login.first ?? address.user
      address.password = login.count > 1 ? login[1] : address.password
      if !path.isEmpty { address.database = path }
      return address
    }
  }

  /// `user:password@tcp(host:3306)/database`.
  private static func goMySQL(_ text: Substring) -> Address? {
    guard let open = text.firstRange(of: "@tcp("),
      let close = text[open.upperBound...].firstIndex(of: ")"),
      var address = hostAndPort(text[open.upperBound..<close], allowsBareHost: true)
    else { return nil }
    let login = text[..<open.lowerBound].trimmingPrefix("mysql://").split(
      separator: ":", maxSplits: 1)
    let path = text[close...].dropFirst().drop { $0 == "/" }.prefix { $0 != "?" }
    (address.scheme, address.user) = ("mysql", login.first)
    address.password = login.count > 1 ? login[1] : nil
    address.database = path.isEmpty ? nil : path
    return address
  }

  /// `host=db port=5432`, `mysql:host=db;dbname=x` or `Server=db,1433;User Id=sa`.
  private static func list(_ text: Substring) -> Address? {
    let driver = ["mysql", "pgsql"].first { text.hasPrefix($0 + ":") }
    let rest = text.dropFirst(driver.map { $0.count + 1 } ?? 0)
    let isLibpq = !rest.contains(";") && driver == nil
    let options = pairs(rest, separators: isLibpq ? " " : ";")
    guard let server = first(isLibpq ? ["host"] : hostKeys, in: options)?.trimmingPrefix("tcp:")
    else { return nil }
    let sides = server.split(separator: ",")
    guard var address = sides.first.flatMap({ hostAndPort($0, allowsBareHost: true) }) else {
      return nil
    }
    address.take(options)
    address.port = address.port ?? (sides.count == 2 ? sides[1] : options["port"])
    address.scheme = isLibpq || driver == "pgsql" ? "postgresql" : driver
    address.isList = true
    return address
  }

  private mutating func take(_ pairs: [String: Substring]) {
    options = pairs
    (user, password) = (
      Self.first(Self.userKeys, in: pairs), Self.first(Self.passwordKeys, in: pairs)
    )
    database = Self.first(Self.databaseKeys, in: pairs)
  }

  private static func first(_ keys: [String], in pairs: [String: Substring]) -> Substring? {
    keys.lazy.compactMap { pairs[$0] }.first
  }

  private static func pairs(_ text: Substring, separators: String) -> [String: Substring] {
    var pairs: [String: Substring] = [:]
    for pair in text.split(whereSeparator: separators.contains).prefix(64) {
      guard let sign = pair.firstIndex(of: "=") else { continue }
      pairs[pair[..<sign].trimmingBlanks.lowercased()] =
        pair[sign...].dropFirst().trimming { " \"'".contains($0) }
    }
    return pairs
  }

  private static func hostAndPort(_ text: Substring, allowsBareHost: Bool) -> Address? {
    if text.first == "[", let close = text.firstIndex(of: "]") {
      let port = text[close...].dropFirst().drop { $0 == ":" }
      return Address(host: text[..<close].dropFirst(), port: Int(port) == nil ? nil : port)
    }
    let sides = text.split(separator: ":", omittingEmptySubsequences: false)
    guard let host = sides.first, !host.isEmpty, host.utf8.count <= 253, sides.count <= 2,
      host.utf8.allSatisfy({ $0.isAlphanumeric(or: "-._") }) || Placeholder.isAddress(host)
    else { return nil }
    guard sides.count == 2 else { return allowsBareHost ? Address(host: host) : nil }
    return Int(sides[1]).map((1...65_535).contains) == true
      ? Address(host: host, port: sides[1]) : nil
  }

  /// A user or a password as the server gets it.
  func decoded(_ text: Substring) -> String {
    isList ? String(text) : String(decoding: Array(text.utf8).percentDecoded, as: UTF8.self)
  }
}
