import Basics
import ComposeFile
import Findings
import StackModel

/// Checks for settings that work, but make failures more likely or harder to diagnose.
extension StackChecks {
  var hygiene: [Finding] { eachService(latest, secret, logs, published) + platforms }

  private func latest(_ service: ComposeService) -> Finding? {
    guard let image = service.imageReference, service.build == nil, !image.hasDigest,
      image.tag == nil || image.tag == "latest"
    else { return nil }
    return CheckRule("compose/latest-tag").finding(
      .info, service, "The image \(image.name) has no fixed tag",
      at: [service.evidence(of: "image")])
  }

  private func secret(_ service: ComposeService) -> Finding? {
    let plain = service.environment.filter { variable in
      variable.origin.kind == .compose && variable.written == nil && !variable.value.isEmpty
        && SecretName.isSecret(variable.name)
        && !["true", "false", "yes", "no", "0", "1"].contains(variable.value.lowercased())
    }
    guard !plain.isEmpty else { return nil }
    return CheckRule("compose/secret-in-environment").finding(
      .neutral, service, "\(plain.prefix(3).map(\.name).joined(separator: ", ")) in plain text",
      at: plain.map(\.evidence), values: ["variable": plain.map(\.name)])
  }

  private func logs(_ service: ComposeService) -> Finding? {
    let driver = service.logging?.driver ?? "json-file"
    if ["none", "null"].contains(driver) {
      return CheckRule("compose/log-driver-hides").finding(
        .info, service, "The log driver is \(driver)",
        at: [service.logging.map { $0.origin.evidence(text: "logging: \(driver)") }])
    }
    guard driver == "json-file", service.logging?.options["max-size"] == nil else { return nil }
    return CheckRule("compose/no-log-rotation").finding(
      .neutral, service, "The log has no size limit in this file",
      at: [service.logging.map { $0.origin.evidence(text: "logging:") }])
  }

  private var platforms: [Finding] {
    let set = stack.services.filter { $0.platform?.value.isEmpty == false }
    guard Set(set.compactMap(\.platform?.value)).count > 1, let first = set.first else { return [] }
    return set.dropFirst().filter { $0.platform?.value != first.platform?.value }.map { service in
      CheckRule("compose/platform-differs").finding(
        .info, service,
        "\(service.name) asks for \(service.platform?.value ?? ""), \(first.name) for another",
        at: [service.evidence(of: "platform"), first.evidence(of: "platform")])
    }
  }

  private func published(_ service: ComposeService) -> Finding? {
    guard let product = service.product, product.traits.contains("private"),
      let port = service.ports.first(where: { port in
        port.hostAddress == nil && product.ports.contains { port.target.contains($0) }
      })
    else { return nil }
    return CheckRule("compose/database-published").finding(
      .neutral, service, "\(product.title) is reachable from outside the host",
      at: [port.evidence])
  }
}
