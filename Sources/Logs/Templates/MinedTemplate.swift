package import Findings

/// A template: the messages that one log statement appears to write.
package struct MinedTemplate: Equatable, Sendable {
  /// The message with `<*>` for its variable parts, control characters excluded.
  package let text: String
  /// How many messages it has; those of dropped shapes are not in it.
  package let count: Int
  /// The time of the first message by the clock, nil if none had a time.
  package let first: Timestamp?
  /// The time of the last message by the clock, nil if none had a time.
  package let last: Timestamp?
}
