import ComposeFile
import ComposePatch
import Findings
import StackModel

/// Errors of modules and their providers.
extension WeaviateErrorSettings {
  var moduleFindings: [Finding] {
    providerKeys + refusedProviderKeys + modulesOff + backupModules + dockerHost + vectorLengths
      + emptyEmbeddingModels
  }

  /// A client that should compute the vectors itself, and whose setting for the model is empty.
  private var emptyEmbeddingModels: [Finding] {
    clients(errors("request/no-vectorizer")).compactMap { client in
      let models = client.environment.filter { variable in
        variable.name.contains("EMBED") && variable.name.contains("MODEL")
      }
      guard let empty = models.first, models.allSatisfy(\.value.isEmpty) else { return nil }
      return finding(
        "embedding-model-empty", client, "\(empty.name) of \(client.name) is empty",
        objects: [empty.name])
    }
  }

  private var providerKeys: [Finding] {
    let errors = errors("module/api-key-missing")
    return nodes(errors).flatMap { node in
      errors.names("variable").filter { node.setting($0) == nil }.map { variable in
        let fix: SettingChange? = source(of: variable, for: node)
        if variable == "OPENAI_APIKEY", fix == nil, let azure = azureKey(on: node, errors) {
          return azure
        }
        return missing("provider-key", variable, on: node, fixes: [fix])
      }
    }
  }

  /// A key for Azure; a node that asks for OpenAI's has a collection without Azure's settings.
  private func azureKey(on node: WeaviateNode, _ errors: [Finding]) -> Finding? {
    (clients(errors) + [node.service]).lazy.compactMap { service -> Finding? in
      let key: EnvironmentVariable? = service.environment.first { variable in
        let name: String = variable.name.uppercased()
        return name.hasPrefix("AZURE_") && name.hasSuffix("KEY") && !variable.value.isEmpty
          && ["OPENAI", "API"].contains { name.dropFirst("AZURE_".count).hasPrefix($0) }
      }
      return key.map { key in
        finding(
          "azure-key", service, "\(service.name) has a key for Azure, and none for OpenAI",
          objects: [key.name])
      }
    }.first
  }

  /// The change that passes on a key which `.env` or another service has, in any spelling.
  private func source(of variable: String, for node: WeaviateNode) -> SettingChange? {
    func isSame(_ name: String) -> Bool {
      // A key for Azure must not be sent to OpenAI.
      name == variable
        || WeaviateVariables.intended(by: name) == variable
          && name.contains("AZURE") == variable.contains("AZURE")
    }
    let bytes = stack.files.readFile?(".env") ?? []
    let dotEnv = DotEnvFile(bytes, file: ".env", scope: VariableScope(shell: [:])).variables
    if let entry = dotEnv.first(where: { isSame($0.name) && $0.value?.isEmpty == false }) {
      return .reference(node.service.name, variable, to: entry.name)
    }
    return stack.services.flatMap(\.environment).first { isSame($0.name) && !$0.value.isEmpty }?
      .copy(to: node.service, as: variable)
  }

  private var refusedProviderKeys: [Finding] {
    nodes(errors("request/provider-unauthorized")).compactMap { node in
      let keys = node.service.environment.filter { $0.name.hasSuffix("_APIKEY") && $0.value != "" }
      guard !keys.isEmpty else { return nil }
      let names = keys.map(\.name)
      return finding(
        "provider-key-refused", node.service,
        "\(node.service.name) sends \(names.joined(separator: ", ")) unless a request has its own key",
        objects: names)
    }
  }

  private var modulesOff: [Finding] {
    let errors = errors("request/module-not-enabled", "request/near-text-unknown")
    let named = errors.names("module")
    let wanted = named.isEmpty ? self.errors("api/module-not-loaded").names("module") : named
    return nodes(errors).compactMap { enabling(wanted, on: $0, "module-off") }
  }

  private var backupModules: [Finding] {
    let errors = errors("backup/backend-missing")
    let wanted = errors.names("backend").map { $0.hasPrefix("backup-") ? $0 : "backup-\($0)" }
      .filter { name in WeaviateModule.all.contains { $0.name == name } }
    return nodes(errors).compactMap { enabling(wanted, on: $0, "backup-module-off") }
  }

  private func enabling(_ modules: [String], on node: WeaviateNode, _ name: String) -> Finding? {
    let off = modules.filter { !node.enabledModules.contains($0) && !node.hasVendorModule($0) }
    guard !off.isEmpty else { return nil }
    if node.misspellings.contains(where: { $0.intended == "ENABLE_MODULES" }) {
      return missing(name, "ENABLE_MODULES", on: node)
    }
    var fixes = [
      node.change("ENABLE_MODULES", to: (node.enabledModules + off).joined(separator: ","))
    ]
    // A node does not start with a module that lacks the address of its service or its bucket.
    let needed = WeaviateModule.all.filter { module in
      off.contains(module.name) && module.variables.allSatisfy { node.setting($0) == nil }
    }
    fixes += needed.map { module in
      location(of: module, for: node).flatMap { node.change(module.variables[0], to: $0) }
    }
    return finding(
      name, node.service,
      "ENABLE_MODULES of \(node.service.name) lacks \(off.joined(separator: ", "))",
      objects: ["ENABLE_MODULES"] + needed.map { $0.variables[0] },
      fixes: fixes.contains(nil) ? [] : fixes)
  }

  /// The URL of the service that runs a module's image, or a folder for backups.
  private func location(of module: WeaviateModule, for node: WeaviateNode) -> String? {
    if module.name == "backup-filesystem" {
      return node.service.volumes.first { $0.target.contains("backup") && !$0.isReadOnly }?.target
        ?? node.dataPath + "/backups"
    }
    let hosts = stack.services.filter {
      $0.imageReference.flatMap(WeaviateModule.served)?.name == module.name
    }
    return hosts.count == 1 && module.port == 8080 ? "http://\(hosts[0].name):8080" : nil
  }

  private var dockerHost: [Finding] {
    let errors = errors("request/provider-not-resolved")
    let host = "host.docker.internal"
    guard errors.contains(where: { $0.values["host"]?.contains(host) == true }) else { return [] }
    return nodes(errors).filter { !$0.service.extraHosts.contains { $0.name == host } }.map {
      node in
      finding(
        "docker-host", node.service, "\(node.service.name) has no extra_hosts entry for \(host)",
        objects: [host],
        fixes: [
          SettingChange(
            service: node.service.name, path: "extra_hosts.\(host)", value: "host-gateway")
        ])
    }
  }

  /// Finds the client whose variable has one of the two lengths in the error: `DIMENSIONS: '8'`.
  ///
  /// The fix is the other length, which is that of the stored data.
  private var vectorLengths: [Finding] {
    let errors = errors("api/vector-length")
    let lengths = Set(errors.numbers("got") + errors.numbers("want")).map { "\($0)" }
    // Without the client's own line, the client with that length may be the one that is right.
    let reporters = Set(errors.compactMap(\.subject?.name))
    return clients(errors).compactMap { client -> Finding? in
      let sizes = client.environment.filter { variable in
        ["DIM", "VECTOR_SIZE", "VECTOR_LENGTH"].contains { variable.name.uppercased().contains($0) }
      }
      if lengths.count == 2, reporters.contains(client.name),
        let size = sizes.first(where: { lengths.contains($0.value) }),
        let stored = lengths.first(where: { $0 != size.value })
      {
        return finding(
          "vector-length", client, "\(size.name) of \(client.name) is \(size.value), not \(stored)",
          objects: [size.name], fixes: [.environment(client.name, size.name, stored)])
      }
      let model = client.environment.first {
        $0.name.contains("EMBED") && $0.name.contains("MODEL")
      }
      return model.map {
        finding(
          "vector-length", client, "\($0.name) of \(client.name) is \($0.value)", objects: [$0.name]
        )
      }
    }
  }
}
