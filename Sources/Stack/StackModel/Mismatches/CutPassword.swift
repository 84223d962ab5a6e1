import Basics
package import ComposeFile
package import Findings

/// A password with a `$` that Compose took for the start of a variable, and replaced by nothing.
package struct CutPassword {
  package let service: String
  package let variable: EnvironmentVariable
  /// The password as it is written; it must reach no output.
  package let intended: String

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
  package var cutPasswordFindings: [Finding] {
    cutPasswords.flatMap { password in
      let (name, origin) = (password.variable.name, password.variable.origin)
      let product = service(named: password.service)?.product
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
