import Basics
import Builds
import BuiltInPatterns
import ComposeFile
import YAML

/// The values that a stack implies for the variables that it lacks.
struct VariableValues {
  /// A part of a login that a server stores at its first start.
  struct Login {
    let server: ComposeService
    let role: SettingRole
  }

  let stack: Stack

  private static let neutralWords = Set(BuiltInPatterns.words("setup/neutral-words"))
  private static let ownSecretWords = Set(BuiltInPatterns.words("setup/own-secret-words"))
  private static let clientSettings = BuiltInPatterns.table("client-settings")
  /// The name of a user or a database that nothing else names.
  private static let defaultName = "app"

  /// The names under which a service gets the whole value of a variable of an env file.
  func names(of variable: String, in file: String, for service: ComposeService) -> [String] {
    let own = service.takes(file) ? [variable] : []
    guard stack.project.environmentFiles.contains(file) else { return own }
    let mapped = service.environment.filter { entry in
      entry.variables.map(\.name) == [variable] && entry.written?.first == "$"
    }
    let passed = service.node[path: ["environment", variable]]?.isNull == true ? [variable] : []
    return mapped.map(\.name) + passed + own
  }

  // MARK: Servers

  func login(setBy variable: String, in file: String) -> Login? {
    stack.services.firstResult { server in
      guard let logins = server.product?.logins else { return nil }
      var names = Set(names(of: variable, in: file, for: server))
      // An empty value leaves no setting behind, as in `--requirepass ${PASSWORD}`.
      let command = server.node["command"].map { node in [node] + node.items } ?? []
      let words = command.compactMap { node in node.written ?? node.text }.flatMap(ShellWords.split)
      for (option, value) in zip(words, words.dropFirst())
      where value.first == "$" && value.contains(variable) {
        names.insert(option)
      }
      let roles: [(role: SettingRole, names: [String])] = [
        (.password, logins.accounts.flatMap(\.password)), (.user, logins.accounts.flatMap(\.user)),
        (.database, logins.database),
      ]
      let found = roles.first { entry in !names.isDisjoint(with: entry.names) }
      return found.map { entry in Login(server: server, role: entry.role) }
    }
  }

  /// The variables that a server which takes an env file needs for its first start.
  func firstStartVariables(of server: ComposeService) -> [String] {
    guard let logins = server.officialProduct?.logins, server.product?.isDatabase == true,
      let superuser = logins.accounts.first(where: { account in account.name != nil }),
      !server.environment.contains(where: { variable in
        variable.name.contains("PASSWORD_FILE") || variable.name.contains("_EMPTY_")
          || variable.name.contains("_RANDOM_")
          || logins.openWhen.contains("\(variable.name)=\(variable.value)")
      })
    else { return [] }
    let prefix = server.product?.kind.uppercased() ?? ""
    return [superuser.password, logins.database].compactMap { names in
      guard names.allSatisfy({ name in server[environment: name] == nil }) else { return nil }
      return names.first { name in name.hasPrefix(prefix) }
    }
  }

  /// What the clients already use, or else a default; nil for a password that has to be generated.
  func value(of login: Login) -> String? {
    let endpoints = stack.services.flatMap(stack.connections).filter { connection in
      stack.server(of: connection)?.name == login.server.name
        && connection.host.setting.origin.kind == .compose
        && connection.values.allSatisfy(\.setting.variables.isEmpty)
    }.map(\.endpoint)
    let builtIn = login.server.product?.logins?.accounts.first?.name ?? Self.defaultName
    return switch login.role {
    case .user: endpoints.firstResult(\.user) ?? builtIn
    case .database: endpoints.firstResult(\.database) ?? builtIn
    default: endpoints.compactMap(\.password).first { password in !password.isEmpty }
    }
  }

  // MARK: Clients

  /// The server and the part of its address that a name means.
  func meaning(of name: String) -> (server: ComposeService, role: SettingRole)? {
    let words = KeyWords.of(name)
    let roles: [SettingRole] = [.host, .url, .port, .user, .password, .database, .driver]
    return roles.firstResult { role in
      role.families(of: words).map(\.words).firstResult(server(ofFamily:)).map { server in
        (server, role)
      }
    }
  }

  /// Nil if any word may mean another server, as in `TEST_DATABASE` and `LEGACY_DB`.
  private func server(ofFamily family: [String]) -> ComposeService? {
    let words = family.filter { word in !Self.neutralWords.contains(word) }
    guard !words.isEmpty else { return nil }
    let fitting = stack.services.filter { server in
      guard let product = server.product else { return false }
      var known = product.hints.union(KeyWords.of(server.name)).union(
        settings(of: server)?["words"]?.texts ?? [])
      if product.isDatabase { known.formUnion(Connection.databaseWords) }
      return known.isSuperset(of: words)
    }
    return fitting.count == 1
      ? fitting[0] : fitting.first { server in KeyWords.of(server.name) == words }
  }

  private func settings(of server: ComposeService) -> YAMLNode? {
    Self.clientSettings.first { row in row["kind"]?.text == server.product?.kind }
  }

  /// The scheme of a server's URL, which for some packages also names the driver.
  private func scheme(of server: ComposeService, for packages: [String]) -> String? {
    let driver = settings(of: server)?["drivers"]?.items.first { driver in
      driver["packages"]?.texts.allSatisfy(packages.contains) == true
    }
    return (driver ?? settings(of: server))?["scheme"]?.text
  }

  /// The value by which a client with some packages reaches a server of this stack.
  func address(_ name: String, for packages: [String]) -> String? {
    guard let (server, role) = meaning(of: name) else { return nil }
    let accounts = stack.accounts(of: server)
    let account = accounts?.users.first
    let port = stack.listeningPorts(of: server)?.main.map(String.init)
    let database = accounts?.database?.text ?? settings(of: server)?["database"]?.text
    switch role {
    case .host: return server.name
    case .port: return port
    case .user: return account?.name
    case .password: return account?.password?.text
    case .database: return database
    case .url:
      guard let scheme = scheme(of: server, for: packages), let port else { return nil }
      let place = "\(server.name):\(port)/\((database ?? "").percentEncoded)"
      guard let account, let password = account.password?.text else {
        return settings(of: server)?["login"] == nil ? "\(scheme)://\(place)" : nil
      }
      return "\(scheme)://\(account.name.percentEncoded):\(password.percentEncoded)@\(place)"
    default:
      let isDjango = stack.files.listing.files.contains { file in file.hasSuffix("/settings.py") }
      return isDjango && name.hasSuffix("ENGINE") ? settings(of: server)?["django"]?.text : nil
    }
  }

  /// The value of a variable for a service's own address: a side of its `ports`, or its host names.
  func ownAddress(_ name: String, of service: ComposeService) -> String? {
    let words = KeyWords.of(name).filter { word in !Self.neutralWords.contains(word) }
    if words == ["ALLOWED", "HOSTS"] { return "localhost" }
    let mappings = service.node["ports"]?.items ?? []
    guard let mapping = mappings.first(where: { item in item.variables.map(\.name).contains(name) })
    else { return nil }
    let other = mapping.text?.split(separator: ":").last.flatMap { side in Int(side) }
    let exposed = stack.build(of: service.name)?.image?.last("EXPOSE").flatMap { step in
      Int(step.instruction.arguments)
    }
    return (other ?? service.product?.ports.first ?? exposed).map(String.init)
  }

  /// The port on which the services that get a variable such as `PORT` have to listen.
  ///
  /// Nil if the name may mean a server's port. `neighbours` are the other variables of its file.
  func listeningPort(_ name: String, in file: String, beside neighbours: [String]) -> String? {
    let words = KeyWords.of(name)
    guard words.filter({ word in !Self.neutralWords.contains(word) }) == ["PORT"] else {
      return nil
    }
    let readers = stack.services.filter { service in
      service.product == nil && !service.ports.isEmpty
        && !names(of: name, in: file, for: service).isEmpty
    }
    let ports = Set(readers.flatMap(\.ports).map { port in String(port.target.lowerBound) })
    guard ports.count == 1, let port = ports.first else { return nil }
    // `HOST`, `PORT`, `USER` and `PASSWORD` together are the address of a server.
    let isLoginSetting = neighbours.map(KeyWords.of).contains { other in
      [SettingRole.user, .password].contains { role in
        role.families(of: other).contains { family in family.words.isEmpty }
      }
    }
    // A command that names the port itself needs the variable for something else.
    let isInCommand = readers.contains { service in
      let ofImage = stack.build(of: service.name)?.image?.command?.words ?? []
      return (service.command == nil ? ofImage : service.commandWords).contains { word in
        word.split { character in !character.isNumber }.contains(port[...])
      }
    }
    return words.count == 1 && (isLoginSetting || isInCommand) ? nil : port
  }

  /// Whether a name is that of a key with which an application signs its own sessions.
  static func isOwnSecret(_ name: String) -> Bool {
    let words = KeyWords.of(name)
    return words.contains("SECRET") && ownSecretWords.isSuperset(of: words)
      && !words.contains(["ACCESS", "KEY"])
  }
}

extension ComposeService {
  func takes(_ environmentFile: String) -> Bool {
    environmentFiles.contains { file in file.path == environmentFile }
  }
}

extension Product {
  /// The variables that give its accounts their passwords.
  package var passwordVariables: [String] { logins?.accounts.flatMap(\.password) ?? [] }
}
