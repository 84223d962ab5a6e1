/// A service's `build`.
package struct ComposeBuild: Equatable, Sendable {
  package var context: String?
  package var dockerfile: String?
  package var target: String?
  /// The folder of the project from which `context` is read; nil for that of the first file.
  package var folder: String?
}
