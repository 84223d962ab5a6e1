import BuiltInPatterns
import Matching

/// The errors with which the system keeps a program from intact data, such as a denied permission.
///
/// A line with one of them is no evidence of damage, whatever the program makes of it.
enum SystemErrors {
  private static let messages = BuiltInPatterns.words("rules/system-errors")

  static let loose: [Template] = messages.compactMap { text in try? Template(text, isLoose: true) }

  /// Go and Node write the C library's messages in lower case.
  static let exact: [Template] = messages.flatMap { text in
    text.contains(" ") ? [text, text.lowercased()] : [text]
  }.compactMap { text in try? Template(text) }
}
