import Basics
import ComposeFile
import YAML

/// How a product's image sets up logins: the key `logins` of its row.
struct LoginSettings: Sendable {
  struct Account: Sendable {
    /// The settings that name the user, the strongest first.
    let user: [String]
    /// The user where none of them is set.
    let name: String?
    let password: [String]
    /// Settings of the password that only images of other makers read.
    let packagedPassword: [String]
  }

  let accounts: [Account]
  /// The settings that name the database of the first start.
  let database: [String]
  /// The databases that every server has.
  let ownDatabases: [String]
  /// Whether users are usually added to the running server.
  let hasOtherUsers: Bool
  /// Settings as `NAME=value` with which any password is accepted.
  let openWhen: [String]

  init(_ node: YAMLNode) {
    accounts = (node["accounts"]?.items ?? []).map {
      Account(
        user: $0["user"]?.texts ?? [], name: $0["name"]?.text,
        password: $0["password"]?.texts ?? [],
        packagedPassword: $0["packaged-password"]?.texts ?? [])
    }
    (database, ownDatabases) = (node["database"]?.texts ?? [], node["own-databases"]?.texts ?? [])
    (hasOtherUsers, openWhen) = (
      node["other-users"]?.text == "true", node["open-when"]?.texts ?? []
    )
  }
}

/// The accounts and databases that a server is set up with.
package struct ServerAccounts: Sendable {
  package struct Account: Sendable {
    package var name: String
    /// Nil for the product's default user.
    package var user: SettingValue?
    /// Nil where the password is not in the files, or is not checked.
    package var password: SettingValue?
  }

  package private(set) var users: [Account] = []
  /// The database of the first start; nil where it is not known.
  package private(set) var database: SettingValue?
  let logins: LoginSettings
  /// Whether scripts, secrets or a configuration can create further users and databases.
  let isOpenEnded: Bool

  /// Nil unless the service is a server whose row says how it sets up logins.
  init?(_ service: ComposeService, _ settings: [Setting]) {
    guard let logins = service.product?.logins else { return nil }
    self.logins = logins
    func named(_ name: String) -> Setting? {
      settings.last { $0.name == name && $0.source != .unwritten && !$0.text.isEmpty }
    }
    func first(_ names: [String]) -> SettingValue? {
      guard let setting = names.lazy.compactMap(named).first else { return nil }
      // In `--requirepass $$PASSWORD`, the container's shell takes the variable.
      let variable =
        setting.source == .command && setting.text.hasPrefix("$")
        ? named(String(setting.text.trimming { "${}".contains($0) })) : nil
      let value = (variable ?? setting).value
      return value.isLiteral ? value : nil
    }
    func isHidden(_ names: [String]) -> Bool {
      names.contains { named($0 + "_FILE") != nil || named($0) != nil && first([$0]) == nil }
    }
    let isOpen = logins.openWhen.contains { pair in
      settings.contains { $0.source == .variable && "\($0.name)=\($0.text)" == pair }
    }
    let isPackaged = service.imageReference?.isOfficial == false && service.officialProduct == nil
    users = logins.accounts.compactMap { account in
      let user = first(account.user)
      guard let name = user?.text ?? account.name, !isHidden(account.user) else { return nil }
      let password = first(account.password + (isPackaged ? account.packagedPassword : []))
      return Account(name: name, user: user, password: isOpen ? nil : password)
    }
    database = isHidden(logins.database) ? nil : first(logins.database)
    let targets = service.volumes.map(\.target) + service.configs.compactMap(\.target)
    isOpenEnded =
      targets.contains { $0.contains("initdb") || $0.contains("definitions") }
      || service.environment.contains { $0.name.contains("MULTIPLE_DATABASES") }
      || service.build != nil || service.entrypoint != nil
      || logins.accounts.contains { isHidden($0.user) }
  }

  /// The users, passwords and the database, for a comparison; they must reach no output.
  package var texts: [String?] {
    users.flatMap { [$0.name, $0.password?.text] } + [database?.text]
  }

  /// The number of a connection's user, password and database that this server has.
  func agreement(with endpoint: Endpoint) -> Int {
    [
      users.contains { $0.name == endpoint.user },
      endpoint.password != nil && users.contains { $0.password?.text == endpoint.password },
      database != nil && database?.text == endpoint.database,
    ].count { $0 }
  }
}
