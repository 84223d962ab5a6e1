/// An error in parsing the engine's output.
package enum EngineInputError: Error, Equatable, Sendable {
  /// The output is larger than `limit` bytes.
  case tooLarge(limit: Int)
  /// The output is not JSON, or is truncated.
  case notJSON
  /// It is JSON of another shape.
  case unexpectedShape
}
