import Basics

/// The words by which a log line can name the connection of a mismatch, or another of its client.
struct ConnectionNames: Sendable {
  var own: Set<String> = []
  var others: Set<String> = []
  var port: Int?

  /// Docker's resolver at 127.0.0.11 is none of these.
  fileprivate static let loopback = ["localhost", "127.0.0.1", "::1"]

  init() {}

  init(_ mismatch: SettingMismatch, in stack: Stack) {
    func names(of connection: Connection) -> [String] {
      let endpoint = connection.endpoint
      guard mismatch.kind.isOfAddress else {
        return [endpoint.user, endpoint.database, endpoint.host].compactMap { $0 }
      }
      return (endpoint.isLoopback ? Self.loopback : []) + [endpoint.host]
        + [connection.requestedPort].compactMap { $0.map(String.init) }
    }
    let setting = mismatch.wrong.setting
    own = Set(mismatch.connection.map(names) ?? [])
    if setting.source == .variable { own.insert(setting.name) }
    if [.misplacedFile, .quotes].contains(mismatch.kind) {
      own.insert(String(setting.unquoted ?? setting.text.split(separator: "/").last ?? ""))
    }
    // A user that no setting names is an assumption, which only that name confirms.
    if mismatch.kind == .password, mismatch.connection?.user == nil,
      let user = mismatch.connection?.endpoint.user
    {
      own = [user]
    }
    port = mismatch.kind.isOfAddress ? mismatch.connection?.requestedPort : nil
    let all = stack.service(named: mismatch.client).map(stack.connections) ?? []
    others = Set(all.flatMap(names)).subtracting(own).subtracting(
      mismatch.connection.map(names) ?? [])
  }
}

extension SettingMismatch {
  /// Which connection a log line is about.
  package enum Mention: Sendable {
    case this, another, none
  }

  /// Whether a line names this mismatch's host, port, user or setting, or those of another.
  package func mention(in line: String) -> Mention {
    let text = line.utf8.prefix(2048)
    let words = text.split { !$0.isAlphanumeric(or: "._-") }.map {
      String(decoding: $0.last == UInt8(ascii: ".") ? $0.dropLast() : $0, as: UTF8.self)
    }
    // `127.0.0.1:6379` is about another server than `localhost:5432`.
    let endpoints = text.split { !$0.isAlphanumeric(or: "._-:") }.flatMap {
      Endpoint.all(in: String(String(decoding: $0, as: UTF8.self).trimming { ":.".contains($0) }))
    }
    // A proxy also logs the address that its visitor has asked for, which may be on loopback.
    if let port = names.port, !endpoints.contains(where: { $0.port == port }),
      endpoints.contains(where: { endpoint in
        endpoint.port != nil && names.own.union(ConnectionNames.loopback).contains(endpoint.host)
      })
    {
      return .another
    }
    let (own, others) = (names.own.intersection(words), names.others.intersection(words))
    if own.isEmpty { return others.isEmpty ? .none : .another }
    return own.count < others.count ? .another : .this
  }
}
