/// How strictly lines inside brackets and quotes must be indented, and comments set off.
package enum YAMLDialect: Sendable {
  /// As YAML 1.2.2 requires: lines deeper than the block around them, a blank before `#`.
  ///
  /// A closing bracket that begins its line may be in any column, because all common readers
  /// accept that and files rely on it.
  case yaml12
  /// As go-yaml and PyYAML read: lines anywhere, and `#` at once behind a quote or a bracket.
  ///
  /// Meant for files that docker compose accepts.
  case lenient
}
