import ComposeFile
package import Findings

extension ComposeService {
  /// The location of the service's key.
  package var evidence: Evidence { origin.evidence(text: "\(name):") }

  /// The location of a key of the service, or of the service if the key is absent.
  package func evidence(of key: String) -> Evidence {
    guard let node = node[key] else { return evidence }
    let value = node.text.map { " " + $0 } ?? ""
    return node.origin.evidence(text: key + ":" + value)
  }

  /// The location of an environment variable; nil if it is not set.
  package func evidence(ofVariable name: String) -> Evidence? {
    self[environment: name].map(\.evidence)
  }
}

extension EnvironmentVariable {
  /// `NAME: value`, with the value hidden if the name marks a secret.
  package var evidence: Evidence {
    origin.evidence(text: "\(name): \(SecretName.isSecret(name) ? "(hidden)" : value)")
  }
}

extension SettingOrigin {
  /// The origin as the evidence of a finding.
  package func evidence(text: String) -> Evidence {
    let source = kind == .shell ? "shell" : file
    return Evidence(source: source, line: line > 0 ? line : nil, text: text)
  }

  /// The origin as evidence with a column, for errors that make compose reject the file.
  package func evidenceWithColumn(_ text: String) -> Evidence {
    var evidence = evidence(text: text)
    evidence.column = column
    return evidence
  }
}
