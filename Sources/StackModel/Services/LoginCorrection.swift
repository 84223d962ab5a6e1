import Basics
package import ComposeFile
package import Findings

/// A client's variable with the login that its server is set up with.
package struct LoginCorrection: Sendable {
  package var client: String
  package var server: String
  package var variable: EnvironmentVariable
  /// What the container should get.
  package var value: String
  /// The same as a compose file writes it, with the server's `${VARIABLE}` where it has one.
  package var written: String
  /// Where the server's password is set.
  package var source: Evidence
}

extension Stack {
  /// The logins that differ from those of their servers, or are missing from a URL.
  package var loginCorrections: [LoginCorrection] {
    services.flatMap { connections(of: $0) }.compactMap(correction)
  }

  private func correction(_ connection: ClientConnection) -> LoginCorrection? {
    let (client, endpoint) = (connection.client, connection.endpoint)
    guard let server = service(called: endpoint.host, by: client), server.name != client.name,
      let accounts = ServerAccounts(server),
      let variable = client[environment: (connection.password ?? connection.host).variable]
    else { return nil }
    let named = accounts.users.first { $0.name == endpoint.user }
    // Init scripts and Redis ACLs can create users that the environment does not name.
    let mayExist = accounts.isOpenEnded || accounts.kind == "redis" && endpoint.user ?? "" != ""
    guard let account = named ?? (mayExist ? nil : accounts.users.first),
      let password = account.password, named == nil || endpoint.password != password.value,
      endpoint.password != nil
        || !client.environment.contains(where: { $0.value.contains(password.value) })
    else { return nil }
    let reference = password.written ?? password.value.replacing("$", with: "$$")
    var correction = LoginCorrection(
      client: client.name, server: server.name, variable: variable, value: password.value,
      written: reference, source: password.evidence)
    guard variable.name == connection.host.variable else {
      return named != nil || accounts.kind == "redis" ? correction : nil
    }
    let user = accounts.kind == "redis" ? endpoint.user ?? "" : account.name.percentEncoded
    let encoded = password.value.percentEncoded
    let login = "\(user):\(encoded == password.value ? reference : encoded)"
    guard let value = Self.url(variable.value, login: "\(user):\(encoded)") else { return nil }
    correction.value = value
    correction.written = Self.url(variable.written ?? variable.value, login: login) ?? value
    return value == variable.value ? nil : correction
  }

  /// A URL with another `user:password`; nil for a text that is no single URL.
  private static func url(_ text: String, login: String) -> String? {
    let marks = text.ranges(of: "://")
    guard marks.count == 1, !text.hasPrefix("jdbc:") else { return nil }
    let rest = text[marks[0].upperBound...]
    let at = rest.prefix { $0 != "?" }.lastIndex(of: "@")
    let host = at.map { rest[rest.index(after: $0)...] } ?? rest
    return "\(text[..<marks[0].upperBound])\(login)@\(host)"
  }
}
