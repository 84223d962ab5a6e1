import Basics
package import ComposeFile
package import Findings

/// A password with a `$` that Compose took for the start of a variable, and replaced by nothing.
package struct CutPassword {
  package let service: String
  package let variable: EnvironmentVariable
  /// The password as it is written; it must reach no output.
  package let intended: String

  /// Which variable it is; a redacted bundle keeps this, since its files no longer show the `$`.
  package struct Location: Codable, Equatable, Sendable {
    let service: String
    let variable: String
  }

  package var location: Location { Location(service: service, variable: variable.name) }

  /// The id of the finding about a server that has stored the shortened password.
  package static let storedID: String = "compose/stored-password-cut"
}

extension Stack {
  /// Only the same password, written correctly elsewhere, proves that no variable was meant.
  package var cutPasswords: [CutPassword] {
    let ofVariables = services.flatMap(\.environment).filter { variable in
      SecretName.isSecret(variable.name)
    }.map(\.value)
    let ofConnections = services.flatMap(connections).compactMap(\.password).filter(\.isLiteral)
    let whole = (ofVariables + ofConnections.map(\.text)).filter { text in text.contains("$") }
    guard !whole.isEmpty else { return [] }
    return services.flatMap { service in
      service.environment.compactMap { variable in
        guard let written = variable.written, !variable.unsetVariables.isEmpty,
          let intended = whole.first(where: { text in written.contains(text) })
        else { return nil }
        return CutPassword(service: service.name, variable: variable, intended: intended)
      }
    }
  }

  /// `compose/password-cut` for each such password, and a second finding if its server stores it.
  ///
  /// `recorded` has those that were found before the files were redacted.
  package func cutPasswordFindings(recorded: [CutPassword.Location]?) -> [Finding] {
    (recorded ?? cutPasswords.map(\.location)).flatMap { password -> [Finding] in
      let (name, owner) = (password.variable, service(named: password.service))
      guard let origin = owner?[environment: name]?.origin else { return [] }
      let product = owner?.product
      // A database reads the variable at its first start, and other servers at each.
      let isStored = product?.logins?.accounts.contains { account in
        product?.isDatabase == true && account.password.contains(name)
      }
      let ids = ["compose/password-cut"] + (isStored == true ? [CutPassword.storedID] : [])
      return ids.map { id in
        Finding(
          id: id, kind: .compose, severity: .info,
          title: "Compose drops the $ and the name after it from \(name)",
          subject: .service(password.service),
          samples: [origin.evidence(text: "\(name): (hidden)")],
          values: ["setting": [name], "location": ["\(origin.file):\(origin.line)"]])
      }
    }
  }
}
