import ComposeChecks
import ComposeFile
import ComposePatch
import Findings
import StackModel

/// Detects variables that the server ignores because of a slightly wrong name: `COHERE_API_KEY`.
extension ClusterChecks {
  var nodeSpelling: [Finding] {
    cluster.nodes.flatMap { node in
      node.misspellings.map { variable, intended in
        // An env_file is often shared with the application, which has its own names.
        CheckRule("compose/weaviate/variable-misspelled").finding(
          variable.origin.kind == .compose ? .warning : .info, node.service,
          "Weaviate does not read \(variable.name); its variable is \(intended)",
          at: [variable.evidence], values: ["variable": [variable.name], "wanted": [intended]],
          fixes: node.rename(variable, to: intended))
      }
    }
  }
}

extension WeaviateNode {
  /// The unknown variables that resemble a known one which is not set.
  var misspellings: [(variable: EnvironmentVariable, intended: String)] {
    service.environment.prefix(256).compactMap { variable in
      guard !variable.value.isEmpty,
        let intended = WeaviateVariables.intended(by: variable.name, minor: version?.minor),
        setting(intended) == nil
      else { return nil }
      return (variable, intended)
    }
  }

  /// The changes that give a variable its right name; a shared env_file keeps the old one.
  func rename(_ variable: EnvironmentVariable, to name: String) -> [SettingChange] {
    guard let copy = variable.copy(to: service, as: name) else { return [] }
    guard variable.origin.kind == .compose else { return [copy] }
    return [copy, .environment(service.name, variable.name, nil)]
  }
}

extension EnvironmentVariable {
  /// The change that gives a service this value; nil if it would move a secret into the compose
  /// file.
  func copy(to service: ComposeService, as name: String) -> SettingChange? {
    if origin.kind == .compose, variables.count == 1, let source = variables.first?.name,
      written == "${\(source)}" || written == "$\(source)"
    {
      return .reference(service.name, name, to: source)
    }
    let isWrittenOut = origin.kind == .compose && variables.isEmpty
    return isWrittenOut || !SecretName.isSecret(self.name)
      ? .environment(service.name, name, value) : nil
  }
}
