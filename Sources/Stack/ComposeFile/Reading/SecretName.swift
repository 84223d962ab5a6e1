import Redaction

/// Recognizes secret settings by name.
package enum SecretName {
  /// Whether the value of such a variable must not be shown.
  package static func isSecret(_ name: String) -> Bool {
    SecretNames.kind(of: Array(name.utf8)) != nil
  }
}
