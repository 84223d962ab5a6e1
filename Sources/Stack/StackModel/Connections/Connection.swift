package import Basics

/// A connection that the settings of a client configure.
package struct Connection: Sendable {
  package var client: String { host.setting.service }
  package var endpoint: Endpoint
  package var host: SettingValue
  package var port: SettingValue?
  package var user: SettingValue?
  package var password: SettingValue?
  package var database: SettingValue?
  /// The product that the scheme, the driver or the names of the settings imply.
  @Indirect package var product: Product?
  /// The words that its settings have in common: `DB`.
  var family: [String] = []
  /// Whether a login can be written before the host.
  var hasLoginInURL = false
  /// Whether it is the upstream of a proxy.
  package var isUpstream: Bool = false

  static let databaseWords: Set<String> = ["DB", "DATABASE", "DATABASES", "DATASOURCE", "SQL"]

  /// Whether its settings speak of a database, whichever product that is.
  package var isToDatabase: Bool { !Self.databaseWords.isDisjoint(with: family) }

  /// The port that the client asks: the written one, or that of its scheme or product.
  package var requestedPort: Int? {
    endpoint.port ?? ["http": 80, "ws": 80, "https": 443][endpoint.scheme ?? ""]
      ?? (isUpstream ? nil : product?.ports.first)
  }

  var values: [SettingValue] { [host, port, user, password, database].compactMap { $0 } }
}
