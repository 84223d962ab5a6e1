package import Findings

extension SettingChange {
  /// A change that sets an environment variable to `${SOURCE}`, so that a secret stays in `.env`.
  package static func reference(
    _ service: String, _ variable: String, to source: String
  ) -> SettingChange {
    .environment(service, variable, "${\(source)}")
  }
}

extension WantedSetting {
  /// Whether an environment variable is to be exactly `${NAME}`, which is written unescaped.
  var isReference: Bool {
    guard case .assignment("environment", _) = target, let value, value.hasPrefix("${"),
      value.hasSuffix("}"), value.utf8.count > 3
    else { return false }
    return value.dropFirst(2).dropLast().allSatisfy { $0.isUppercase || $0.isNumber || $0 == "_" }
  }
}
