import Basics
import JSON

/// One instruction of a Dockerfile as it is written, with its continuation lines joined.
package struct Instruction: Equatable, Sendable {
  /// In upper case: `COPY`.
  package let keyword: String
  /// `--from=builder` and the like.
  package let flags: [String]
  /// The text after the flags.
  package let arguments: String
  /// The words of the exec form, `["node", "server.js"]`; nil for the shell form.
  package let execWords: [String]?
  /// The bodies of its heredocs.
  package internal(set) var heredocs: [String] = []
  /// 1-based, including the heredocs.
  package internal(set) var lines: ClosedRange<Int>

  /// The keywords that Docker knows.
  package static let keywords: [String] = [
    "ADD", "ARG", "CMD", "COPY", "ENTRYPOINT", "ENV", "EXPOSE", "FROM", "HEALTHCHECK", "LABEL",
    "MAINTAINER", "ONBUILD", "RUN", "SHELL", "STOPSIGNAL", "USER", "VOLUME", "WORKDIR",
  ]

  init(_ text: String, lines: ClosedRange<Int>) {
    var rest = text.drop(while: \.isWhitespace)
    func takeWord() -> String {
      let word = rest.prefix { character in !character.isWhitespace }
      rest = rest[word.endIndex...].drop(while: \.isWhitespace)
      return String(word)
    }
    keyword = takeWord().uppercased()
    var flags: [String] = []
    while rest.hasPrefix("--"), case let flag = takeWord(), flag != "--" {
      flags.append(flag.filter { character in !"\"'".contains(character) })
    }
    self.flags = flags
    self.lines = lines
    arguments = rest.trimmingBlanks
    execWords = Self.strings(inJSON: arguments)
  }

  /// The instruction in one line.
  package var text: String { ([keyword] + flags + [arguments]).joined(separator: " ") }

  /// The value of `--NAME=value`; empty for a bare `--NAME`.
  package func flag(_ name: String) -> String? {
    flags.firstResult { flag in
      let (key, value) = flag.assignment ?? (flag, "")
      return key == "--" + name ? value : nil
    }
  }

  private static func strings(inJSON text: String) -> [String]? {
    guard text.first == "[", case .array(let values)? = JSONValue(text.utf8) else { return nil }
    let strings = values.compactMap(\.string)
    return strings.count == values.count ? strings : nil
  }
}
