import Basics
import ComposeFile
import Diagnosis
import Findings
import StackModel

/// Adds the names by which the stack reaches a service to a list such as `DJANGO_ALLOWED_HOSTS`.
///
/// The names come from the compose file, never from a log: anybody can send any Host header.
enum AllowedHostEditor: Editor {
  private static let rule = "compose/host-not-allowed"

  static func proposal(for fault: RepairCase) -> Proposal? {
    guard fault.isOf(.refusedByPolicy) else { return nil }
    let logged = fault.findings.flatMap(\.samples).map(\.text)
    for service in fault.services {
      let finding = fault.evidence.findings.all(rule).first { $0.subject?.name == service.name }
      let missing = finding?.values["missing-host"] ?? []
      let isShown =
        fault.cause.supporting.contains(rule)
        || missing.contains { name in logged.contains { $0.contains("'\(name)'") } }
      let names =
        isShown && !missing.isEmpty ? missing : refusedAddresses(of: service, logged, fault)
      guard let list = service.environment.first(where: { $0.name.hasSuffix("ALLOWED_HOSTS") }),
        names.contains(where: { !list.value.split { ", \"'[]".contains($0) }.contains($0[...]) })
      else { continue }
      var proposal = Proposal(
        kind: .changesTarget(
          "\(service.name) may refuse these names on purpose; after the fix it accepts them."),
        action: "Add \(names.joined(separator: ", ")) to \(list.name)",
        note: "clients use other names")
      if list.value.contains(where: { "\"'".contains($0) }) {
        guard let line = appending(names, toJSON: list, fault.text) else { continue }
        proposal.files = fault.text.files(with: [line])
        return proposal
      }
      let separator = [", ", ",", " "].first { list.value.contains($0) }
      let value = ([list.value] + names).joined(separator: separator ?? ",")
      proposal.changes = [.environment(service.name, list.name, value)]
      if separator == nil {
        proposal.danger =
          "If the application splits this list at spaces, write spaces instead of commas."
      }
      return proposal
    }
    return nil
  }

  /// The addresses of the stack's clients that a server refuses with their port: `api:5000`.
  private static func refusedAddresses(
    of server: ComposeService, _ lines: [String], _ fault: RepairCase
  )
    -> [String]
  {
    let stack = fault.text.stack(with: [:])
    let refused = lines.filter { $0.lowercased().contains("host header") }
    return stack.services.flatMap(stack.connections).compactMap { connection in
      guard stack.server(of: connection)?.name == server.name, let port = connection.endpoint.port
      else { return nil }
      let address = "\(connection.endpoint.host):\(port)"
      return refused.contains { $0.contains(address) } ? address : nil
    }.distinct()
  }

  /// The line of a JSON list with more names; nil where the list is not written out there.
  private static func appending(
    _ names: [String], toJSON list: EnvironmentVariable, _ text: ProjectText
  ) -> SettingLine? {
    guard list.value.hasPrefix("[\""), list.value.hasSuffix("]") else { return nil }
    let longer = String(list.value.dropLast()) + names.map { ",\"\($0)\"" }.joined() + "]"
    return text.line(at: list.origin)?.replacing(list.value, with: longer)
  }
}
