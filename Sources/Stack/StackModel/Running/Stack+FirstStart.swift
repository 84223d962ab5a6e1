import ComposeFile
package import Findings

extension Stack {
  /// Finds the servers that lack the database which their own settings name.
  ///
  /// An image creates that database only with an empty data folder. If a client is told that it does
  /// not exist, the data is older than the setting.
  ///
  /// - Parameter findings: Findings of the logs, with the values `database` and perhaps `user`.
  /// - Returns: `compose/database-set-after-first-start` for each such server, and
  ///   `compose/other-account-refused`.
  package func firstStartFindings(for findings: [Finding]) -> [Finding] {
    let errors = findings.filter { $0.condition == .missingDatabase }
    return otherAccounts(findings)
      + services.compactMap { server in
        guard let accounts = accounts(of: server), let database = accounts.database,
          errors.contains(where: { isAnswer($0, of: server) && names($0, accounts) })
        else { return nil }
        return Finding(
          id: "compose/database-set-after-first-start", kind: .compose, severity: .info,
          title: "\(database.settingName) names a database that the server's data does not have",
          subject: .service(server.name), samples: [database.setting.evidence],
          values: ["setting": [database.settingName], "database": [database.text]])
      }
  }

  /// The servers that refuse only users whose passwords are not set by their own variables.
  private func otherAccounts(_ findings: [Finding]) -> [Finding] {
    findings.filter { $0.id == "postgres/auth-failed" }.compactMap { error in
      guard let server = error.subject.flatMap({ service(named: $0.name) }),
        let own = accounts(of: server)?.users.map(\.name), !own.isEmpty,
        error.samples.allSatisfy({ line in
          line.text.contains("for user \"")
            && !own.contains { line.text.contains("user \"\($0)\"") }
        })
      else { return nil }
      return Finding(
        id: "compose/other-account-refused", kind: .compose, severity: .info,
        title: "The refused user is not the one that the server's variables set up",
        subject: .service(server.name))
    }
  }

  /// Whether an error is this server's: it is the only one of its family that the client asks.
  private func isAnswer(_ error: Finding, of server: ComposeService) -> Bool {
    let family = services.filter { $0.product?.family == error.family }.map(\.name)
    let client = error.subject.flatMap { service(named: $0.name) }
    let asked = (client.map(connections(of:)) ?? []).compactMap { self.server(of: $0)?.name }
    return Set(asked.isEmpty ? family : asked.filter(family.contains)) == [server.name]
  }

  /// Whether an error names the database of the first start, and no user but those set up with it.
  private func names(_ error: Finding, _ accounts: ServerAccounts) -> Bool {
    (error.values["database"] ?? []).contains { $0 == accounts.database?.text }
      && (error.values["user"] ?? []).allSatisfy(accounts.users.map(\.name).contains)
  }
}
