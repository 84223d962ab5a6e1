import Analysis
import Signatures

/// The folders with signatures that a `patterns` command works on: the program's and the user's.
struct PatternFolders {
  private let sources: Result<PatternSources, PatternSources.Missing>

  static let option = OptionSyntax(
    "--patterns", .folder, isRepeatable: true,
    summary: "add a folder of patterns; they replace patterns with the same ID")

  static let statuses: [CommandSyntax.StatusMeaning] = [
    .init(.nothingFound, "success"), .init(.found, "no match, or problems found"),
    .init(.usage, "usage error"),
  ]

  init(_ words: CommandWords, _ commandContext: CommandContext) {
    sources = Result { () throws(PatternSources.Missing) in
      try PatternSources(
        named: commandContext.environment["LOGTRIAGE_PATTERNS"], adding: words.all("--patterns"))
    }
  }

  /// The folders, or why there are none.
  var listing: CommandLineProgram.Outcome {
    use { sources in
      (
        ([sources.replacement ?? "(built in)"] + sources.added).joined(separator: "\n") + "\n", "",
        0
      )
    }
  }

  /// Reads all folders and lets `body` work on them; problems in files become warnings.
  func withLibrary(
    _ body: (SignatureLibrary) -> CommandLineProgram.Outcome
  ) -> CommandLineProgram.Outcome {
    use { sources in
      let folders = sources.folders
      let library = SignatureLibrary(folders)
      let speech = TriageKnowledge.failures(library.knowledgeFiles)
      var outcome = body(library)
      outcome.errors +=
        (TriageKnowledge.problems(of: library, speech, in: folders) + library.replacements)
        .map { "warning: \($0)\n" }.joined()
      return outcome
    }
  }

  /// Lets `body` work on what is to be read, or says why there is nothing.
  func use(
    _ body: (PatternSources) -> CommandLineProgram.Outcome
  ) -> CommandLineProgram.Outcome {
    switch sources {
    case .success(let sources): body(sources)
    case .failure(let missing): ("", "error: \(missing.message)\n", ExitStatus.usage.rawValue)
    }
  }
}

extension String {
  /// Filled with blanks to a width.
  func padded(to width: Int) -> String {
    self + String(repeating: " ", count: max(0, width - count))
  }
}
