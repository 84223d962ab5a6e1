/// Finds the connections in the settings of one client, without knowing its application.
struct ConnectionFinder {
  let settings: [Setting]
  /// The names by which the other services of the stack are reached.
  let peers: Set<String>

  /// A setting that holds addresses, with the words that name its family.
  private struct Candidate {
    var setting: Setting
    var addresses: [Address]
    var family: [String]
    var isUpstream: Bool
  }

  private static let upstreamKeys: Set<String> = [
    "server", "proxy_pass", "fastcgi_pass", "uwsgi_pass", "grpc_pass", "reverse_proxy",
    "php_fastcgi",
  ]
  private static let networkSchemes: Set<String> = [
    "http", "https", "h2c", "ws", "wss", "tcp", "grpc", "smtp", "ldap",
  ]
  private static let peerWords: Set<String> = ["CACHE", "QUEUE", "BROKER", "SMTP"]
  private static let maxConnections = 128
  static let anyAddress: String = "0.0.0.0"

  var connections: [Connection] {
    // The name of an nginx `upstream` block is no host.
    let blocks = Set(settings.filter { $0.isInFile && $0.name == "upstream" }.map(\.text))
    let candidates = settings.compactMap(candidate).prefix(Self.maxConnections)
    let families = SettingFamilies(settings, taken: Set(candidates.map(\.family)))
    let written = candidates.flatMap { candidate in
      candidate.addresses.prefix(16).compactMap { address in
        let isBlock = address.port == nil && blocks.contains(String(address.host))
        return isBlock ? nil : connection(address, candidate, families)
      }
    }
    return written + settings.compactMap(withEmptyHost).prefix(Self.maxConnections)
  }

  /// A client takes an empty variable such as `DB_HOST` for localhost.
  private func withEmptyHost(_ setting: Setting) -> Connection? {
    let words = setting.words
    guard setting.text.isEmpty, setting.source == .variable, words.last == "HOST",
      namesServer(words, scheme: nil)
    else { return nil }
    var connection = Connection(
      endpoint: Endpoint(host: "localhost"), host: SettingValue(setting.text[...], in: setting),
      family: words.dropLast())
    connection.product = Product.implied(words: words[...])
    return connection
  }

  private func candidate(_ setting: Setting) -> Candidate? {
    guard !setting.text.isEmpty, setting.source != .mount else { return nil }
    let text = setting.unquoted ?? setting.text[...]
    let words = setting.words
    var family = SettingRole.host.families(of: words).first?.words
    // In `REDMINE_DB_MYSQL: db`, the product's name stands for the host.
    if family == nil, words.count > 1, Connection.databaseWords.contains(words[words.count - 2]),
      Product.implied(words: words.suffix(1)) != nil
    {
      family = words.dropLast()
    }
    let isUpstream =
      setting.isInFile
      && (Self.upstreamKeys.contains(setting.name)
        || words.contains("SERVERS") && words.last == "URL")
    // HAProxy's `server` has a name and options beside its address.
    let allowsBareHost = isUpstream ? setting.name != "server" : family != nil
    let addresses = Address.all(in: text, allowsBareHost: allowsBareHost)
    guard let first = addresses.first, !first.host.hasPrefix("unix"),
      first.host != Self.anyAddress || namesServer(words, scheme: first.scheme),
      !OwnAddress.isOwn(words), first.host.contains(where: { !$0.isNumber })
    else { return nil }
    let isNamed = peers.contains(String(first.host))
    if let scheme = first.scheme, first.port == nil, !Self.networkSchemes.contains(scheme),
      Product.implied(scheme: scheme) == nil
    {
      return nil
    }
    guard
      isNamed || isUpstream || family != nil || first.scheme != nil || first.isList
        || OwnAddress.mayBePeer(words)
    else { return nil }
    return Candidate(
      setting: setting, addresses: addresses,
      family: family ?? SettingRole.url.families(of: words).first?.words ?? words,
      isUpstream: isUpstream)
  }

  /// Whether a key or a scheme says which server is meant; 0.0.0.0 is mostly an address to listen on.
  private func namesServer(_ words: [String], scheme: String?) -> Bool {
    let stem: ArraySlice<String> = words.dropLast()
    return scheme.flatMap(Product.implied) != nil || Product.implied(words: stem) != nil
      || stem.contains(where: Connection.databaseWords.contains)
      || !stem.isEmpty && peers.contains { KeyWords.of($0) == Array(stem) }
  }

  private func connection(_ address: Address, _ candidate: Candidate, _ families: SettingFamilies)
    -> Connection?
  {
    let setting = candidate.setting
    func own(_ part: Substring?, isLogin: Bool = false) -> SettingValue? {
      part.map { part in
        var value = SettingValue(part, in: setting)
        if isLogin {
          (value.text, value.isInURL) = (
            address.decoded(part), !address.isList && !setting.text.contains("@tcp(")
          )
        }
        return value
      }
    }
    var connection = Connection(
      endpoint: Endpoint(address), host: SettingValue(address.host, in: setting),
      port: own(address.port), user: own(address.user, isLogin: true),
      password: own(address.password, isLogin: true), database: own(address.database),
      family: candidate.family, hasLoginInURL: address.hasLoginInURL,
      isUpstream: candidate.isUpstream)
    if candidate.isUpstream { return connection }
    func sibling(_ role: SettingRole) -> SettingValue? {
      families.member(role, of: connection)?.value
    }
    let driver = address.scheme == nil ? sibling(.driver)?.text ?? "" : ""
    guard !driver.lowercased().contains("sqlite"),
      !["false", "0", "no"].contains(sibling(.enabled)?.text.lowercased())
    else { return nil }
    connection.product =
      address.scheme.flatMap(Product.implied) ?? Product.implied(words: KeyWords.of(driver)[...])
      ?? Product.implied(words: setting.words[...])
    if address.scheme == nil, !address.isList {
      connection.port = connection.port ?? sibling(.port).flatMap { Int($0.text) == nil ? nil : $0 }
    }
    let isS3 = connection.product?.kind == "minio"
    if address.password == nil, !address.isList {
      let user = (isS3 ? sibling(.accessKey) : nil) ?? sibling(.user)
      let password = (isS3 ? sibling(.secretKey) : nil) ?? sibling(.password)
      (connection.user, connection.password) = (connection.user ?? user, password)
    }
    if address.scheme == nil { connection.database = connection.database ?? sibling(.database) }
    connection.endpoint.port = connection.port.flatMap { Int($0.text) }
    connection.endpoint.user = connection.user.flatMap { $0.text.isEmpty ? nil : $0.text }
    connection.endpoint.password = connection.password?.text
    connection.endpoint.database = connection.database?.text
    return isPeer(connection, address) ? connection : nil
  }

  /// Whether an address is that of a peer; `HOST` and `APP_URL` are mostly the service's own.
  private func isPeer(_ connection: Connection, _ address: Address) -> Bool {
    if peers.contains(connection.endpoint.host) { return true }
    let hasLogin = connection.user != nil && connection.password != nil
    if OwnAddress.isUsuallyOwn(connection.host.setting.words) { return hasLogin }
    return address.scheme != nil || connection.values.count > 1 || connection.product != nil
      || connection.isToDatabase || !Self.peerWords.isDisjoint(with: connection.family)
  }
}
