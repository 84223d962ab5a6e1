/// A service's `build`.
package struct ComposeBuild: Equatable, Sendable {
  package var context: String?
  package var dockerfile: String?
  package var target: String?
}
