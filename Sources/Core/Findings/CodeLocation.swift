/// The place in a program's own code where the error of a service was raised.
package struct CodeLocation: Equatable, Sendable, Codable {
  package var service: String
  /// The type and message of the error: `SyntaxError: expected ':'`.
  package var error: String
  /// The file as the stack trace names it, which is its path in the container.
  package var path: String
  /// 1-based.
  package var line: Int
  /// The same file relative to the project folder; nil if no mount or build leads to it.
  package var file: String?
  /// The source line; nil if neither the trace nor the file shows the line that ran.
  package var text: String?
  /// Whether the file differs from the one that raised the error.
  package var isEditedSince = false

  package init(service: String, error: String, path: String, line: Int) {
    (self.service, self.error, self.path, self.line) = (service, error, path, line)
  }

  /// `api/app.py:9`, or the path in the container if the file is not known.
  package var location: String { "\(file ?? path):\(line)" }
}
