import Redaction

/// What an address means, without its place in a text.
package struct Endpoint: Equatable, Sendable {
  /// In lower case, without `jdbc:`; nil for `host:port`.
  package var scheme: String?
  package var user: String?
  /// Not redacted; it must never reach a finding's text.
  package var password: String?
  package var host: String
  package var port: Int?
  /// The first part of the path or the `dbname`: the database, where the scheme has databases.
  package var database: String?
  /// What follows `?`, by key in lower case.
  package var options: [String: String] = [:]
}

extension Endpoint {
  /// A host without a port.
  package init(host: String) { self.init(host: host, port: nil) }

  init(_ address: Address) {
    self.init(
      scheme: address.scheme, user: address.user.flatMap { $0.isEmpty ? nil : address.decoded($0) },
      password: address.password.map(address.decoded), host: String(address.host),
      port: address.port.flatMap { Int($0) }, database: address.database.map(String.init),
      options: address.options.mapValues(String.init))
  }

  /// Parses the comma-separated endpoints in a value; empty if it is not an address.
  ///
  /// A word without a port counts as a host only with `allowsBareHost`.
  package static func all(in value: String, allowsBareHost: Bool = false) -> [Endpoint] {
    Address.all(in: value[...], allowsBareHost: allowsBareHost).map(Endpoint.init)
  }

  /// Whether the host is the client's own container.
  package var isLoopback: Bool {
    host == "localhost" || host == "::1" || host == "0.0.0.0" || host.hasPrefix("127.")
  }

  /// Whether the host is a single label, which only the stack's DNS can resolve.
  package var isPlainName: Bool {
    !host.contains(".") && !host.contains(":") && host != "localhost"
      && host.contains(where: \.isLetter) && !Placeholder.isAddress(host)
  }
}
