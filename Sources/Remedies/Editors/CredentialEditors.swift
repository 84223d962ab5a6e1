import ComposeChecks
import ComposeFile
import Diagnosis
import Findings
import StackModel

/// Gives clients the login that their server is set up with.
enum LoginEditor: Editor {
  static func proposal(for fault: Fault) -> Proposal? {
    guard fault.isOf(.wrongCredentials) else { return nil }
    let concerned = Set(fault.services.map(\.name))
    let all = Stack(fault.project).loginCorrections
    let ofClients = all.filter { concerned.contains($0.client) }
    let failing = ofClients.isEmpty ? all.filter { concerned.contains($0.server) } : ofClients
    // A client that has not tried yet is as wrong as one that was refused with the same value.
    let corrections = all.filter { correction in
      failing.contains {
        $0.server == correction.server && $0.variable.value == correction.variable.value
      }
    }
    guard let first = corrections.first else { return nil }
    let fileSuffix =
      first.source.source == first.variable.origin.file ? "" : " of \(first.source.source)"
    let clients = Set(corrections.map(\.client))
    var proposal = Proposal(
      action: "Give \(clients.sorted().joined(separator: ", ")) the login of \(first.server)",
      note: first.source.line.map { "differs from line \($0)\(fileSuffix)" }
        ?? "differs from the server"
    )
    // Editing the text keeps a reference such as ${DB_PASSWORD} instead of copying its value.
    let files = fault.text.files(with: corrections.compactMap { line(for: $0, fault.text) })
    let after = fault.text.project(with: files)
    let isValid = corrections.allSatisfy {
      after[service: $0.client]?[environment: $0.variable.name]?.value == $0.value
    }
    if isValid, !fault.text.servicesChanged(by: files).contains(first.server) {
      proposal.files = files
    } else {
      proposal.changes = corrections.map { .environment($0.client, $0.variable.name, $0.value) }
    }
    return proposal
  }

  private static func line(for correction: LoginCorrection, _ text: ProjectText) -> SettingLine? {
    let variable = correction.variable
    guard let line = text.line(at: variable.origin),
      let name = line.ranges(of: variable.name).first,
      let range = line.ranges(of: variable.written ?? variable.value).first(where: {
        $0.lowerBound >= name.upperBound
      })
    else { return nil }
    return line.replacing([range], with: correction.written)
  }
}

/// Doubles a `$` that is part of a secret, and that compose took for the start of a variable.
///
/// In `postgres://shop:ab$cd9@db/shop`, compose replaces `$cd9` by nothing.
enum DollarEditor: Editor {
  static func proposal(for fault: Fault) -> Proposal? {
    guard fault.isOf(.wrongCredentials, .settingMissing) else { return nil }
    let variables = fault.project.services.flatMap(\.environment)
    let secrets = variables.filter { SecretName.isSecret($0.name) && $0.value.contains("$") }
    var changed: [SettingLine] = []
    // Another service may lack a variable for a reason of its own.
    let owner = fault.isOf(.settingMissing) ? fault.cause.service : nil
    for variable in owner.flatMap({ fault.project[service: $0]?.environment }) ?? variables {
      guard let written = variable.written, !variable.unsetVariables.isEmpty,
        let line = fault.text.line(at: variable.origin)
      else { continue }
      // Only the same secret, written correctly elsewhere, proves that no variable was meant.
      guard let secret = secrets.first(where: { written.contains($0.value) }),
        let range = line.text.firstRange(of: secret.value)
      else { continue }
      changed.append(line.replacing([range], with: secret.value.replacing("$", with: "$$")))
    }
    guard !changed.isEmpty else { return nil }
    return Proposal(
      action: "Write $$ for the $ in the password", note: "compose reads $ as a variable",
      files: fault.text.files(with: changed))
  }
}
