import Basics
import BuiltInPatterns

/// The text with which a program explains its arguments, at the end of a log.
struct UsageText {
  /// Whether the program also rejects an argument, which then is the better cause.
  let rejectsArgument: Bool
  /// The subcommand that starts a server, if the text lists just one.
  let serverSubcommand: String?

  private static let subcommands: [String] = BuiltInPatterns.words("command/server-subcommands")

  /// Nil unless a line begins with `Usage`.
  init?(_ lines: [String]) {
    let lower = lines.map { line in line.lowercased() }
    guard
      let start = lower.lastIndex(where: { line in
        let text = line.trimmingBlanks
        return text.hasPrefix("usage:") || text == "usage"
      })
    else { return nil }
    rejectsArgument = lower[max(0, start - 2)...].contains { line in
      line.first?.isWhitespace == false
        && ["unknown", "invalid", "unrecognized", "not defined"].contains(where: line.containsBytes)
    }
    // Subcommands begin the indented lines of a list, or stand in braces: `{serve,migrate}`.
    let listed = lower[start...].flatMap { line -> [Substring] in
      let choices = line.drop { character in character != "{" }.prefix { character in
        character != "}"
      }
      let first =
        line.first?.isWhitespace == true ? line.split(whereSeparator: " \t,".contains) : []
      return choices.split(whereSeparator: "{,| ".contains) + first.prefix(1)
    }
    let offered = Self.subcommands.filter { name in listed.contains(name[...]) }
    serverSubcommand = offered.count == 1 ? offered[0] : nil
  }
}
