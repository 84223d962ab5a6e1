import ComposeChecks
import ComposeFile
import Findings
import StackModel

/// Modules, and where their services are.
extension ClusterChecks {
  var nodeModules: [Finding] { cluster.nodes.flatMap(modules) + eachNode(notEnabled) }

  private func modules(_ node: WeaviateNode) -> [Finding] {
    let enabled = Set(node.enabledModules)
    return WeaviateModule.all.flatMap { module -> [Finding] in
      let settings = module.variables.compactMap(node.setting)
      guard enabled.contains(module.name) else {
        guard module.isService, let setting = settings.first else { return [] }
        return [unused(node, module, setting)]
      }
      guard !settings.isEmpty else { return [unset(node, module)] }
      return module.isService ? settings.compactMap { service(node, module, $0) } : []
    }
  }

  private func unset(_ node: WeaviateNode, _ module: WeaviateModule) -> Finding {
    CheckRule("compose/weaviate/module-endpoint-unset").finding(
      .error, node.service, "\(module.name) is enabled and \(module.variables[0]) is not set",
      at: [node.setting("ENABLE_MODULES")?.evidence],
      values: ["module": [module.name], "variable": module.variables],
      fixes: module.name == "backup-filesystem"
        ? [node.change(module.variables[0], to: node.dataPath + "/backups")] : [])
  }

  /// The services that may be a module's: not those that run, or are named for, another module.
  private func candidates(
    _ module: WeaviateModule, _ setting: WeaviateSetting, _ node: WeaviateNode
  ) -> [String] {
    let taken = WeaviateModule.all.filter(\.isService).flatMap(\.variables)
      .filter { $0 != setting.variable }.compactMap(node.setting)
      .flatMap { Endpoint.all(in: $0.text, allowsBareHost: true).map(\.host) }
    return stack.services.filter { service in
      guard !service.hostNames.contains(where: taken.contains) else { return false }
      let served = service.imageReference.flatMap(WeaviateModule.served)
      return served.map { $0.name == module.name } ?? true
    }.map(\.name)
  }

  private func unused(
    _ node: WeaviateNode, _ module: WeaviateModule, _ setting: WeaviateSetting
  ) -> Finding {
    CheckRule("compose/weaviate/module-endpoint-unused").finding(
      .info, node.service, "\(setting.variable) is set, \(module.name) is not enabled",
      at: [setting.evidence, node.setting("ENABLE_MODULES")?.evidence],
      values: ["module": [module.name]])
  }

  private func service(_ node: WeaviateNode, _ module: WeaviateModule, _ setting: WeaviateSetting)
    -> Finding?
  {
    guard let end = Endpoint.all(in: setting.text, allowsBareHost: true).first else { return nil }
    let values = ["module": [module.name], "host": [end.host]]
    if end.isLoopback, node.service.networkMode == nil {
      return CheckRule("compose/weaviate/module-localhost").finding(
        .error, node.service, "\(setting.variable) asks \(end.host) for \(module.name)",
        at: [setting.evidence], values: values)
    }
    guard let target = stack.service(called: end.host, by: node.service) else {
      guard end.isPlainName, !stack.mayResolve(end.host, node.service) else { return nil }
      let near = Spelling.nearest(end.host, in: candidates(module, setting, node))
      let fixes = near.flatMap { name in
        setting.text.split(separator: end.host, maxSplits: 1).isEmpty
          ? nil
          : node.change(
            setting.variable, to: setting.text.replacing(end.host, with: name, maxReplacements: 1))
      }
      return CheckRule("compose/weaviate/module-host-unknown").finding(
        .error, node.service,
        "\(setting.variable) names \(end.host), which is not a host of this stack",
        proves: "\(module.name) is enabled, so the node waits for that service at start and then "
          + "exits or continues without it.",
        at: [setting.evidence, node.setting("ENABLE_MODULES")?.evidence], values: values,
        // Without a service to name, the node can at least start.
        fixes: [fixes ?? module.waitSwitch.flatMap { node.change($0, to: "false") }])
    }
    let known = target.declaredPorts.union([module.port])
    guard let port = end.port, !known.contains(port), target.image != nil else { return nil }
    // Between containers, the port behind a published one counts.
    let mapping = target.ports.first { mapping in mapping.published == port...port }
    let corrected = mapping.map { mapping in
      setting.text.replacing(
        "\(end.host):\(port)", with: "\(end.host):\(mapping.target.lowerBound)")
    }
    return CheckRule("compose/weaviate/module-port-differs").finding(
      .warning, node.service,
      "\(setting.variable) asks \(target.name) on \(port); it listens on "
        + known.sorted().map(String.init).joined(separator: ", "),
      at: [setting.evidence, target.evidence], values: values,
      fixes: [corrected.flatMap { address in node.change(setting.variable, to: address) }])
  }

  private func notEnabled(_ node: WeaviateNode) -> Finding? {
    guard let setting = node.setting("DEFAULT_VECTORIZER_MODULE"), setting.text != "none",
      !node.ignores(setting.variable),
      !node.enabledModules.contains(setting.text), !node.hasVendorModule(setting.text)
    else { return nil }
    return CheckRule("compose/weaviate/module-not-enabled").finding(
      .error, node.service, "\(setting.text) is the default vectorizer and is not enabled",
      at: [setting.evidence, node.setting("ENABLE_MODULES")?.evidence],
      values: ["module": [setting.text]],
      fixes: [
        lacksAddress(setting.text, node)
          ? node.change("DEFAULT_VECTORIZER_MODULE", to: "none")
          : node.change(
            "ENABLE_MODULES", to: (node.enabledModules + [setting.text]).joined(separator: ","))
      ])
  }

  /// Whether a module needs a service whose address is no longer set.
  private func lacksAddress(_ name: String, _ node: WeaviateNode) -> Bool {
    guard let module = WeaviateModule.all.first(where: { $0.name == name }), module.isService
    else { return false }
    return module.variables.allSatisfy { node.setting($0) == nil }
  }
}
