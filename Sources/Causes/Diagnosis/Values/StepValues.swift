/// What a product's analyzer gives the placeholders of steps, beyond the facts of the stack model.
package struct StepValues: Sendable {
  /// The placeholder values for one repetition of a step.
  package typealias Row = [String: [String]]

  /// Placeholder values for the whole stack.
  package var names: [String: [String]] = [:]
  /// Placeholder values for single services, by their names.
  package var services: [String: Row] = [:]
  /// Shared shell snippets by name; they may contain placeholders.
  package var shell: [String: String] = [:]
  /// The command behind each `cluster:VERB` that can work on this stack.
  package var clusterCalls: [String: ClusterCall] = [:]
  /// Options with their values by name; unlike other values, they may begin with a hyphen.
  package var options: [String: [String]] = [:]
  /// The key that the stack's API requires; nil if none is needed.
  package var apiKey: APIKey?
  /// Further lists for `for-each`, besides services and captured values.
  package var lists: [String: [Row]] = [:]

  package init() {}
}
