/// What the rule for one message says about it.
package struct RuleAdvice: Equatable, Sendable {
  /// The id of the rule, or of its file.
  package let source: String
  package let title: String?
  package let meaning: String
  package let fix: String?
  /// The name of the shared steps that follow the fix.
  package let procedure: String?
  package let check: String?
  /// Whether it is the rule of a product, and nothing else shows that the service runs that.
  package let isHint: Bool
  /// Whether the fix is the usual guess for its class, which the stack may rule out.
  package let isUsualGuess: Bool

  /// Reads the values that a rule gives its finding; nil if they have no advice.
  package init?(values: [String: [String]], meaning: String) {
    fix = values["fix"]?.first
    procedure = values["rule-procedure"]?.first
    check = values["rule-check"]?.first
    guard fix != nil || check != nil else { return nil }
    self.meaning = meaning
    source = values["rule-source"]?.first ?? ""
    title = values["rule-title"]?.first
    isHint = values["rule-product"] != nil
    isUsualGuess = values["usual-fix"] != nil
  }
}
