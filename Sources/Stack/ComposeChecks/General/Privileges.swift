import ComposeFile
import Findings
import StackModel

/// Checks for missing and excessive container privileges.
extension StackChecks {
  var privileges: [Finding] { eachService(dropped, readOnlyRoot, privileged, socket) }

  private func dropped(_ service: ComposeService) -> Finding? {
    guard let product = service.officialProduct, !product.capabilities.isEmpty,
      service.user.map({ ["0", "root"].contains($0.value) }) ?? true, service.entrypoint == nil
    else { return nil }
    let names = service.droppedCapabilities.map { Self.name($0.value) }
    let gone =
      names.contains("ALL") ? product.capabilities : product.capabilities.intersection(names)
    let added = Set(service.addedCapabilities.map { Self.name($0.value) })
    let missing = added.contains("ALL") ? [] : gone.subtracting(added)
    guard !missing.isEmpty, let first = service.droppedCapabilities.first else { return nil }
    let listed = missing.sorted().joined(separator: ", ")
    return CheckRule("compose/cap-drop-needed").finding(
      .error, service, "\(product.title) starts as root and lacks \(listed)",
      at: [first.origin.evidence(text: "cap_drop: \(first.value)")],
      values: ["missing": Array(missing)])
  }

  private static func name(_ text: String) -> String {
    String(text.uppercased().trimmingPrefix("CAP_"))
  }

  private func readOnlyRoot(_ service: ComposeService) -> Finding? {
    guard let setting = service.isReadOnly, setting.value else { return nil }
    let writable = service.volumes.filter { !$0.isReadOnly }.map(\.target)
    return CheckRule("compose/read-only-root").finding(
      .info, service,
      writable.isEmpty
        ? "Nothing in the container can be written"
        : "Only \(writable.prefix(4).joined(separator: ", ")) can be written",
      at: [setting.origin.evidence(text: "read_only: true")], values: ["writable": writable])
  }

  private func privileged(_ service: ComposeService) -> Finding? {
    guard let setting = service.isPrivileged, setting.value else { return nil }
    return CheckRule("compose/privileged").finding(
      .info, service, "The container is privileged",
      at: [setting.origin.evidence(text: "privileged: true")])
  }

  private func socket(_ service: ComposeService) -> Finding? {
    guard let mount = service.volumes.first(where: { $0.source?.hasSuffix("docker.sock") ?? false })
    else { return nil }
    return CheckRule("compose/docker-socket").finding(
      .info, service, "The engine's socket is mounted",
      at: [mount.evidence])
  }
}
