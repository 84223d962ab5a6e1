/// The location of an API key in the stack's settings; its value is never printed.
package struct APIKey: Equatable, Sendable {
  /// The shell variable from which commands read the key.
  package var variable: String
  /// The service and its setting that lists the keys.
  package var service: String
  package var setting: String
  /// The 1-based position of the key with full access in that list.
  package var position: Int

  package init(variable: String, service: String, setting: String, position: Int = 1) {
    self.variable = variable
    self.service = service
    self.setting = setting
    self.position = position
  }
}
