import Basics
import Builds
import Docker

/// Pins a package in the command that installs it, or a runtime in `FROM`.
struct DockerfilePin {
  private let update: PackageUpdate
  private let installer: Installer
  /// The 1-based lines of the `RUN` instructions.
  private let runs: [ClosedRange<Int>]

  private static let separators: Set<Substring> = ["&&", "||", "|", ";"]

  init(_ update: PackageUpdate, _ installer: Installer, in build: Build) {
    self.update = update
    self.installer = installer
    runs = build.neededStages.flatMap(\.steps).map(\.instruction)
      .filter { instruction in instruction.keyword == "RUN" && instruction.execWords == nil }
      .map(\.lines)
  }

  /// Nil unless the tag of the former series is known to be published.
  static func pinning(_ runtime: Runtime, to version: String, in text: String, of build: Build)
    -> String?
  {
    let bases = build.neededStages.map(\.base).filter { base in base.runtime == runtime.base }
    var lines = text.linesWithEnds.map(String.init)
    for base in bases.distinct(by: \.text) {
      guard let name = base.name(forVersion: runtime.series(of: version)) else { return nil }
      for (index, line) in lines.enumerated() {
        let words = line.split(whereSeparator: \.isWhitespace)
        guard words.first?.uppercased() == "FROM",
          let word = words.first(where: { word in word == base.text })
        else { continue }
        lines[index] = line[..<word.startIndex] + name + line[word.endIndex...]
      }
    }
    return lines.joined()
  }

  /// Nil unless a command names the package.
  func replacing(in text: String) -> String? {
    let named = commands(in: text).flatMap(\.arguments).filter { word in
      let bare = word.trimming(while: "\"'".contains)
      return installer.packageName(in: bare) == update.name && !bare.contains("$")
    }
    guard let word = named.last else { return nil }
    let extras = word.drop { character in character != "[" }.prefix { character in character != "]"
    }
    let pinned = pinned(update.name + (extras.isEmpty ? "" : extras + "]"))
    return pinned.map { pin in
      text[..<word.startIndex] + (extras.isEmpty ? pin : "'\(pin)'") + text[word.endIndex...]
    }
  }

  /// Adds the package to the last command that installs others.
  func adding(to text: String) -> String? {
    guard let verb = commands(in: text).last?.verb, let pin = pinned(update.name) else {
      return nil
    }
    return text[..<verb.endIndex] + " " + pin + text[verb.endIndex...]
  }

  private func pinned(_ name: String) -> String? {
    installer[.pin].first?.replacing("{name}", with: name).replacing("{version}", with: update.from)
  }

  /// The installer's commands, as parts of the text.
  private func commands(in text: String) -> [(verb: Substring, arguments: [Substring])] {
    let lines = text.linesWithEnds
    var commands: [(verb: Substring, arguments: [Substring])] = []
    for run in runs {
      let own = lines.dropFirst(run.lowerBound - 1).prefix(run.count).filter { line in
        line.drop(while: \.isWhitespace).first != "#"
      }
      let written: [Substring] = own.flatMap { line in line.split(whereSeparator: \.isWhitespace) }
      let words = written.flatMap { word -> [Substring] in
        word.count > 1 && word.last == ";" ? [word.dropLast(), ";"] : [word]
      }
      for command in words.split(whereSeparator: Self.separators.contains) {
        let rest = command.drop { word in !installer[.programs].contains(word.lastPathPart ?? "") }
          .drop { word in !installer[.verbs].contains(String(word)) }
        if let verb = rest.first { commands.append((verb, Array(rest.dropFirst()))) }
      }
    }
    return commands
  }
}

extension String {
  /// Its lines as parts of itself, each with its end.
  var linesWithEnds: [Substring] {
    split(omittingEmptySubsequences: false) { character in character == "\n" || character == "\r\n"
    }
    .map { line in self[line.startIndex...].prefix(line.count + 1) }
  }
}
