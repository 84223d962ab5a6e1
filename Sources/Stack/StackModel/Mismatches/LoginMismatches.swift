import Basics
import ComposeFile
import Docker
import Findings

/// Compares the user, password and database of a connection with the accounts of its server.
struct LoginMismatches {
  let stack: Stack
  let client: ComposeService
  let connection: Connection

  var mismatches: [SettingMismatch] {
    guard let server = stack.server(of: connection), let accounts = stack.accounts(of: server),
      connection.product.map({ $0.kind == server.product?.kind }) ?? true,
      connection.product != nil || connection.endpoint.scheme?.hasPrefix("http") != true
    else { return [] }
    // Quotes around the right value are a mismatch of their own.
    return [login(server, accounts), database(server, accounts)].compactMap { $0 }.filter {
      $0.wrong.isLiteral
        && $0.wrong.setting.unquoted.map(String.init) ?? "\0" != $0.corrections.first?.text
    }
  }

  private func mismatch(
    _ kind: SettingMismatch.Kind, _ wrong: SettingValue, _ server: ComposeService,
    statement: String,
    note: String
  ) -> SettingMismatch {
    SettingMismatch(
      kind: kind, service: client.name, wrong: wrong, statement: statement, note: note,
      certainty: .likely, connection: connection, server: server.name)
  }

  private func login(_ server: ComposeService, _ accounts: ServerAccounts) -> SettingMismatch? {
    let hasOneAccount = accounts.logins.accounts.allSatisfy(\.user.isEmpty)
    guard let name = connection.endpoint.user ?? (hasOneAccount ? accounts.users.first?.name : nil)
    else { return missingLogin(server, accounts) ?? passwordWithoutUser(server, accounts) }
    guard let account = accounts.users.first(where: { $0.name == name }) else {
      return hasOneAccount ? nil : user(server, accounts)
    }
    guard let right = account.password else { return nil }
    if let stale = stalePassword(server, written: right.text) { return stale }
    guard right.text != connection.endpoint.password else { return nil }
    let place = right.place
    var result: SettingMismatch
    if let wrong = connection.password {
      let name = wrong.isWhole ? wrong.settingName : "the password in \(wrong.settingName)"
      result = mismatch(
        .password, wrong, server, statement: "\(name) differs from \(place)",
        note: "\(server.name) expects a different password")
      result.corrections = [SettingMismatch.Correction(wrong, like: right, isInURL: wrong.isInURL)]
    } else {
      // The container may have it from a shell, or from an env file that was not read.
      let isGiven = stack.observation(of: client.name).environment?.contains {
        SecretName.isSecret($0.key) && !$0.value.isEmpty
          && client[environment: $0.key]?.unsetVariables.isEmpty == false
      }
      guard !mayHold(right.text), isGiven != true else { return nil }
      result = mismatch(
        .password, connection.host, server,
        statement: "\(connection.host.settingName) has no password",
        note: "\(server.name) expects the password from \(place)")
      if connection.hasLoginInURL { result.corrections = addition(of: right).map { [$0] } ?? [] }
      // A program may have its password under any name, or built in.
      if !hasOneAccount, result.corrections.isEmpty { result.certainty = .doubtful }
    }
    result.source = right.setting.evidence
    return result
  }

  /// The password of a client that was forgotten when the running server got another one.
  ///
  /// A client that logs in has the right password, whatever the server was set up with.
  private func stalePassword(_ server: ComposeService, written: String) -> SettingMismatch? {
    guard let wrong = connection.password else { return nil }
    for other in stack.services.flatMap(stack.connections) where other.client != client.name {
      guard let right = other.password, right.isLiteral,
        ![written, wrong.text].contains(right.text),
        other.endpoint.user == connection.endpoint.user,
        stack.server(of: other)?.name == server.name
      else { continue }
      let sockets = stack.observation(of: other.client).established
      guard wrong.text == written || sockets.contains(where: { $0.port == other.requestedPort })
      else { continue }
      var result = mismatch(
        .password, wrong, server,
        statement: "the password in \(wrong.settingName) differs from \(right.place)",
        note: "\(other.client) logs in with a different password")
      result.corrections = [SettingMismatch.Correction(wrong, like: right, isInURL: wrong.isInURL)]
      result.source = right.setting.evidence
      result.witness = other.client
      if wrong.text == written { result.certainty = .doubtful }
      return result
    }
    return nil
  }

  /// A password that no account has, of a client whose user is in its code.
  ///
  /// Only a log line that names the server's user shows that this account is meant.
  private func passwordWithoutUser(_ server: ComposeService, _ accounts: ServerAccounts)
    -> SettingMismatch?
  {
    guard let password = connection.password, let account = accounts.users.first,
      !accounts.users.contains(where: { $0.password?.text == password.text })
    else { return nil }
    var assumed = connection
    assumed.endpoint.user = account.name
    var result = LoginMismatches(stack: stack, client: client, connection: assumed).login(
      server, accounts)
    result?.certainty = .doubtful
    return result
  }

  /// A URL without a login, of a server that demands one.
  private func missingLogin(_ server: ComposeService, _ accounts: ServerAccounts)
    -> SettingMismatch?
  {
    guard connection.hasLoginInURL, connection.password == nil, connection.product != nil,
      connection.endpoint.scheme?.hasPrefix("http") == false, let account = accounts.users.first,
      let password = account.password, !mayHold(password.text)
    else { return nil }
    let host = connection.host
    var result = mismatch(
      .password, host, server, statement: "\(host.settingName) has no login",
      note: "\(server.name) expects the password from \(password.place)")
    (result.certainty, result.source) = (.possible, password.setting.evidence)
    result.corrections = [
      SettingMismatch.Correction(
        host, like: password, isInURL: true, prefix: account.name.percentEncoded + ":",
        suffix: "@" + host.raw)
    ]
    return result
  }

  /// Writes a password into a URL that has none.
  private func addition(of password: SettingValue) -> SettingMismatch.Correction? {
    let host = connection.host
    guard let user = connection.user, user.setting.index == host.setting.index else {
      // redis-cli sends an empty user as it is; libraries leave it out, as Redis before 6 needs.
      let name = client.commandWords.contains { $0.contains("redis-cli") } ? "default" : ""
      return SettingMismatch.Correction(
        host, like: password, isInURL: true, prefix: name + ":", suffix: "@" + host.raw)
    }
    return user.text.isEmpty
      ? nil
      : SettingMismatch.Correction(user, like: password, isInURL: true, prefix: user.raw + ":")
  }

  private func user(_ server: ComposeService, _ accounts: ServerAccounts) -> SettingMismatch? {
    let same = accounts.users.first {
      $0.password != nil && $0.password?.text == connection.endpoint.password
    }
    // The administrator's login is given only to a client that has its password already.
    let own = accounts.users.first.flatMap {
      $0.user != nil || accounts.logins.accounts.count == 1 ? $0 : nil
    }
    guard let wrong = connection.user, let account = same ?? own else { return nil }
    // The user that an init script creates exists, so a refused login is about its password.
    guard !isCreatedByScript(wrong.text, in: server) || same != nil else { return nil }
    let isGuest = server.product?.kind == "rabbitmq" && wrong.text == "guest"
    var result = mismatch(
      isGuest ? .guestUser : .user, wrong, server, statement: wrong.statement(as: "user"),
      note: "\(server.name) is set up with \(account.name)")
    result.source = account.user?.setting.evidence ?? server.evidence(of: "image")
    result.corrections = [
      account.user.map { SettingMismatch.Correction(wrong, like: $0, isInURL: wrong.isInURL) }
        ?? SettingMismatch.Correction(wrong, account.name)
    ]
    if same == nil, let password = connection.password, let right = account.password {
      result.corrections.append(
        SettingMismatch.Correction(password, like: right, isInURL: password.isInURL))
    }
    let mayBeCreated = accounts.isOpenEnded || accounts.logins.hasOtherUsers
    if same == nil, !isGuest { result.certainty = .possible }
    if mayBeCreated, same == nil || accounts.isOpenEnded && mayBeCreatedElsewhere(wrong, in: server)
    {
      result.certainty = .doubtful
    }
    let isSeparate = isSeparateUser(wrong.text, besides: account, accounts)
    guard same == nil, mayBeCreated || isSeparate else { return result }
    // A separate user is meant to have fewer rights, so it never gets the owner's login.
    result.corrections = []
    guard isSeparate else { return result }
    result.statement = "the user \(wrong.text) is missing or has another password"
    result.note =
      "\(server.name) is set up without the user \(wrong.text). Create it, or check its password if it exists"
    // The user may have been created by hand; once the client has run, its log decides.
    if stack.engine.container(of: client.name) != nil { result.certainty = .doubtful }
    return result
  }

  /// Whether a user has a password, and is neither a product's default nor the misspelled owner.
  private func isSeparateUser(
    _ name: String, besides owner: ServerAccounts.Account, _ accounts: ServerAccounts
  ) -> Bool {
    connection.password != nil && !accounts.logins.accounts.map(\.name).contains(name)
      && !Spelling.isTypingError(name, for: owner.name)
  }

  private func database(_ server: ComposeService, _ accounts: ServerAccounts) -> SettingMismatch? {
    guard let wrong = connection.database, let right = accounts.database, wrong.text != right.text,
      !wrong.text.isEmpty, !accounts.logins.ownDatabases.contains(wrong.text)
    else { return nil }
    var result = mismatch(
      .database, wrong, server, statement: wrong.statement(as: "database"),
      note: "\(server.name) creates \(right.text)")
    result.source = right.setting.evidence
    result.corrections = [SettingMismatch.Correction(wrong, like: right, isInURL: false)]
    // The cause for PostgreSQL has this warning itself.
    if server.product?.kind != "postgres" {
      result.caution = "Do not delete the volume to get \(wrong.text): it holds your data."
    }
    // Where the database has its user, this one is a second, and must not be pointed to the first.
    let isUsed = stack.services.flatMap(stack.connections).contains {
      $0.endpoint.database == right.text && stack.server(of: $0)?.name == server.name
        && !isSameProgram($0)
    }
    if isUsed { result.corrections = [] }
    if isUsed || accounts.isOpenEnded && mayBeCreatedElsewhere(wrong, in: server) {
      result.certainty = .doubtful
    }
    return result
  }

  /// Whether another connection is that of a second service of the same application.
  private func isSameProgram(_ other: Connection) -> Bool {
    other.client != client.name && other.database?.setting.name == connection.database?.setting.name
      && stack.service(named: other.client)?.image?.value == client.image?.value
  }

  private func isCreatedByScript(_ user: String, in server: ComposeService) -> Bool {
    stack.mountedFiles(of: server).filter { $0.target.contains("initdb") }.contains { script in
      let words = String(decoding: script.bytes, as: UTF8.self).lowercased()
        .split { !$0.isAlphanumeric(or: "_-") }.filter { !["if", "not", "exists"].contains($0) }
      return ["user", "role"].contains { words.contains(["create", $0, user.lowercased()[...]]) }
    }
  }

  /// Whether a script that cannot be read, or that has the name, may create a user or a database.
  private func mayBeCreatedElsewhere(_ value: SettingValue, in server: ComposeService) -> Bool {
    let scripts = stack.mountedFiles(of: server).filter { $0.target.contains("initdb") }
    return scripts.isEmpty || scripts.contains { $0.bytes.contains(Array(value.text.utf8)) }
      || stack.settings(of: server.name).contains { $0.text.contains(value.text) }
  }

  /// Whether a password can reach the client under an unknown name, or in a file that is not here.
  private func mayHold(_ password: String) -> Bool {
    stack.settings(of: client.name).contains {
      $0.text.contains(password) || $0.name.hasSuffix("_FILE")
    }
      || client.environmentFiles.contains { !$0.exists } || !client.secrets.isEmpty
      || client.mountsConfiguration && stack.mountedFiles(of: client).isEmpty
  }
}
