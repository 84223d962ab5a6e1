/// A `FROM` with the steps up to the next one.
package struct Stage: Sendable {
  package let index: Int
  /// The name after `AS`, in lower case.
  package let name: String?
  /// The index of the stage on which it builds; nil if that is an image.
  package let parent: Int?
  /// The image below it and its parents.
  package let base: BaseImage
  /// The first one is the `FROM`.
  package var steps: [Step] = []
  /// The settings at its end.
  package var process: ProcessSettings

  /// What `--from` calls it.
  package var reference: String { name ?? "\(index)" }
}

/// Where and as whom a step or the container runs.
package struct ProcessSettings: Sendable {
  /// Nil if only an unknown base image or variable decides it.
  package var workingFolder: String?
  /// What `USER` has set; nil for the base image's user.
  package var user: String?
  package var environment: [String: String] = [:]

  /// Whether `USER` has named somebody other than root.
  package var isUnprivileged: Bool {
    !["root", "0", nil].contains(user?.split(separator: ":").first)
  }
}

/// An instruction with its variables resolved.
package struct Step: Sendable {
  package let instruction: Instruction
  /// The index of its stage.
  package let stage: Int
  /// The settings before it.
  package let process: ProcessSettings
  /// Its arguments; for `RUN`, all words of its script, whichever command they belong to.
  package var words: [String] = []
  /// What a `COPY` or `ADD` does.
  package var copy: Copy?

  package var keyword: String { instruction.keyword }
  package var line: Int { instruction.lines.lowerBound }

  /// Whether it gives a name to apt or apk; in `apt-get install git && curl …`, curl is no package.
  package func installs(_ package: String) -> Bool {
    guard keyword == "RUN" else { return false }
    return instruction.arguments.split(whereSeparator: "&;|".contains).contains { command in
      let words = command.split(whereSeparator: " \t=".contains)
      return !Set(words).isDisjoint(with: ["apt-get", "apt", "apk"]) && words.contains(package[...])
    }
  }

  /// Whether it is a `RUN` with one of some words, alone or with a version: `curl`, `curl=8.1`.
  package func runs(anyOf wanted: [String]) -> Bool {
    keyword == "RUN"
      && words.contains { word in
        wanted.contains { name in word == name || word.hasPrefix(name + "=") }
      }
  }
}
