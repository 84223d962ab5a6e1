import ComposeFile
import Findings
import StackModel

/// Compares the logins of clients with the accounts of their servers.
struct Credentials: ComposeCheck {
  static let differ = CheckRule(
    "compose/credentials-differ",
    "A client's user or password is not the one that the service it names is set up with.")
  static let database = CheckRule(
    "compose/database-name-differs",
    "A client asks for a database that the service it names does not create.")
  static let guest = CheckRule(
    "compose/rabbitmq-guest-remote",
    "A client logs in to RabbitMQ as guest, who may only come from the broker's own container.")
  static let rules = [differ, database, guest]

  func findings(in stack: Stack) -> [Finding] {
    stack.services.flatMap { client in
      stack.connections(of: client).flatMap { connection -> [Finding] in
        guard let target = stack.service(called: connection.endpoint.host, by: client),
          target.name != client.name, let accounts = ServerAccounts(target)
        else { return [] }
        return [
          credentials(connection, target, accounts, stack), database(connection, target, accounts),
          guest(connection, target, accounts),
        ].compactMap { $0 }
      }
    }
  }

  private func credentials(
    _ connection: ClientConnection, _ target: ComposeService, _ accounts: ServerAccounts,
    _ stack: Stack
  ) -> Finding? {
    let isUnset = connection.user?.isUnset ?? false || connection.password?.isUnset ?? false
    guard !isUnset, !accounts.isOpenEnded else { return nil }
    let user = connection.endpoint.user ?? (accounts.kind == "redis" ? "default" : nil)
    guard let user, let account = accounts.users.first(where: { $0.name == user }) else {
      return wrongUser(connection, target, accounts)
    }
    guard let expected = account.password else { return nil }
    let given = connection.endpoint.password
    guard given != expected.value, given != nil || accounts.kind == "redis" else { return nil }
    if given == nil, connection.client.mayHold(expected.value) { return nil }
    let part = connection.password ?? connection.host
    return Self.differ.finding(
      .error, connection.client,
      given == nil
        ? "\(connection.settingName) gives no password; \(target.name) demands one"
        : "\(part.variable) does not hold the password that \(target.name) has for \(user)",
      proves: "The server is set up by \(expected.name); another password is refused. A data "
        + "volume keeps the password of its first start.",
      at: [part.evidence, expected.evidence],
      values: ["peer": [target.name], "user": [user], "setting": [part.variable, expected.name]]
        .merging(ownLine(part, connection.client, stack)) { $1 },
      fixes: fix(connection, expected))
  }

  /// The editable line of the client's password, if it is a literal in the first compose file that
  /// no other service shares.
  private func ownLine(
    _ part: ClientConnection.Part, _ client: ComposeService, _ stack: Stack
  ) -> [String: [String]] {
    guard let origin = client[environment: part.variable]?.origin,
      client[environment: part.variable]?.written == nil,
      origin.file == stack.project.mainFiles.first,
      stack.services.count(where: { $0[environment: part.variable]?.origin.line == origin.line })
        == 1
    else { return [:] }
    return ["client-line": [String(origin.line)]]
  }

  /// The fix for a password in its own variable; a password inside a URL gets none.
  private func fix(
    _ connection: ClientConnection, _ expected: ServerAccounts.Secret
  ) -> [SettingChange] {
    guard let part = connection.password, part.variable != connection.host.variable,
      !expected.isFromOption
    else { return [] }
    return [.environment(connection.client.name, part.variable, expected.value)]
  }

  private func wrongUser(
    _ connection: ClientConnection, _ target: ComposeService, _ accounts: ServerAccounts
  ) -> Finding? {
    guard let user = connection.endpoint.user, !user.isEmpty, let part = connection.user,
      let first = accounts.users.first, !(accounts.kind == "rabbitmq" && user == "guest"),
      accounts.kind != "redis"
    else { return nil }
    return Self.differ.finding(
      .warning, connection.client,
      "\(part.variable) is \(user); \(target.name) is set up with \(first.name)",
      proves: "The image creates one account at the first start; a login that nobody creates is "
        + "refused.",
      at: [part.evidence, first.evidence], values: ["peer": [target.name], "user": [user]],
      fixes: part.variable == connection.host.variable
        ? [] : [.environment(connection.client.name, part.variable, first.name)])
  }

  private func database(
    _ connection: ClientConnection, _ target: ComposeService, _ accounts: ServerAccounts
  ) -> Finding? {
    guard let requested = connection.endpoint.database, let part = connection.database,
      !requested.isEmpty, !part.isUnset, !accounts.isOpenEnded,
      let created = accounts.databases.first,
      !accounts.databases.contains(requested), !requested.contains("$"),
      ["postgres", "mysql"].contains(accounts.kind)
    else { return nil }
    // A volume can hold databases that were made by hand.
    return Self.database.finding(
      target.dataMount?.source == nil ? .error : .warning, connection.client,
      "\(part.variable) asks for database \(requested); \(target.name) creates \(created)",
      proves: "The image creates one database at the first start; no init script is mounted that "
        + "could create another.",
      at: [part.evidence, accounts.databaseEvidence],
      values: ["peer": [target.name], "asked": [requested], "wanted": [created]],
      fixes: part.variable == connection.host.variable
        ? [] : [.environment(connection.client.name, part.variable, created)])
  }

  private func guest(
    _ connection: ClientConnection, _ target: ComposeService, _ accounts: ServerAccounts
  ) -> Finding? {
    guard accounts.kind == "rabbitmq", connection.endpoint.user == "guest",
      !target.mountsConfiguration, !accounts.isOpenEnded,
      target[environment: "RABBITMQ_DEFAULT_USER"].map({ $0.value != "guest" }) ?? false
    else { return nil }
    return Self.guest.finding(
      .error, connection.client, "guest does not exist on \(target.name)",
      proves: "With RABBITMQ_DEFAULT_USER the broker creates that user in place of guest.",
      at: [(connection.user ?? connection.host).evidence], values: ["peer": [target.name]])
  }
}

extension ComposeService {
  /// Whether a password can reach the service under an unknown name: `CACHE_KEY: geheim`.
  ///
  /// It may also be in a file or in the command.
  fileprivate func mayHold(_ password: String) -> Bool {
    environment.contains { $0.value.contains(password) || $0.name.hasSuffix("_FILE") }
      || environmentFiles.contains { !$0.exists } || !secrets.isEmpty || mountsConfiguration
      || commandWords.contains { $0.contains(password) }
  }
}
