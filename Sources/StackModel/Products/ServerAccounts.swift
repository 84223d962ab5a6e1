package import ComposeFile
package import Findings

/// The accounts and databases that a server image creates from its environment.
package struct ServerAccounts {
  /// A password with the setting that gives it.
  package struct Secret {
    package var name: String
    package var value: String
    /// Before interpolation, so that a fix can refer to the same variable.
    package var written: String?
    package var evidence: Evidence
    package var isFromOption = false
  }

  package struct Account {
    package var name: String
    /// Nil when the password is not in the file.
    package var password: Secret?
    package var evidence: Evidence
  }

  package let kind: String
  package var users: [Account] = []
  package var databases: [String] = []
  package var databaseEvidence: Evidence
  /// Whether init scripts can create more accounts and databases:
  /// `./i.sql:/docker-entrypoint-initdb.d/i.sql`.
  package let isOpenEnded: Bool

  /// Nil when the service is no server whose accounts are known from the file.
  package init?(_ service: ComposeService) {
    guard let product = service.product else { return nil }
    kind = product.kind
    databaseEvidence = service.evidence
    isOpenEnded =
      service.volumes.contains { $0.target.contains("initdb") }
      || service.configs.contains { $0.target?.contains("initdb") ?? false }
      || service.environment.contains { $0.name.contains("MULTIPLE_DATABASES") }
    switch kind {
    case "postgres": readPostgres(service)
    case "mysql": readMySQL(service)
    case "mongodb":
      readAccount(
        service, user: "MONGO_INITDB_ROOT_USERNAME", password: "MONGO_INITDB_ROOT_PASSWORD")
    case "redis": readRedis(service)
    case "rabbitmq":
      readAccount(service, user: "RABBITMQ_DEFAULT_USER", password: "RABBITMQ_DEFAULT_PASS")
    default: return nil
    }
  }

  private mutating func readPostgres(_ service: ComposeService) {
    let user = service.first(of: ["POSTGRES_USER", "POSTGRESQL_USERNAME"])
    let password = service.secret("POSTGRES_PASSWORD", "POSTGRESQL_PASSWORD")
    let name = user?.value ?? "postgres"
    users = [
      Account(
        name: name, password: password,
        evidence: user?.evidence ?? service.evidence(of: "image"))
    ]
    let database = service.first(of: ["POSTGRES_DB", "POSTGRESQL_DATABASE"])
    databases = [database?.value ?? name, "postgres", "template1"]
    databaseEvidence = database?.evidence ?? user?.evidence ?? service.evidence
  }

  private mutating func readMySQL(_ service: ComposeService) {
    if let user = service.first(of: ["MARIADB_USER", "MYSQL_USER"]) {
      users.append(
        Account(
          name: user.value, password: service.secret("MARIADB_PASSWORD", "MYSQL_PASSWORD"),
          evidence: user.evidence))
    }
    let root = service.secret("MARIADB_ROOT_PASSWORD", "MYSQL_ROOT_PASSWORD")
    users.append(
      Account(name: "root", password: root, evidence: root?.evidence ?? service.evidence))
    if let database = service.first(of: ["MARIADB_DATABASE", "MYSQL_DATABASE"]) {
      databases = [database.value, "mysql", "information_schema"]
      databaseEvidence = database.evidence
    }
  }

  private mutating func readAccount(_ service: ComposeService, user: String, password: String) {
    guard let user = service.first(of: [user]) else { return }
    users = [Account(name: user.value, password: service.secret(password), evidence: user.evidence)]
  }

  private mutating func readRedis(_ service: ComposeService) {
    var secret = service.secret("REDIS_PASSWORD")
    if let option = service.option("--requirepass") {
      let origin = service.command?.origin ?? service.origin
      secret = Secret(
        name: "--requirepass", value: option.trimmingQuotes,
        evidence: origin.evidence(text: "command: --requirepass (hidden)"), isFromOption: true)
    } else if service.imageReference?.isOfficial ?? true {
      secret = nil
    }
    guard let secret, !secret.value.isEmpty, !secret.value.contains("$") else { return }
    users = [Account(name: "default", password: secret, evidence: secret.evidence)]
  }
}

extension ComposeService {
  /// The first of some variables that is set, not empty, and not made of unset ones.
  fileprivate func first(of names: [String]) -> EnvironmentVariable? {
    names.lazy.compactMap { self[environment: $0] }
      .first { !$0.value.isEmpty && $0.unsetVariables.isEmpty }
  }

  fileprivate func secret(_ names: String...) -> ServerAccounts.Secret? {
    first(of: names).map {
      ServerAccounts.Secret(
        name: $0.name, value: $0.value, written: $0.written, evidence: $0.evidence)
    }
  }
}
