import EvidenceFiles
import Diagnosis
import Failures
import LogStream
import Signatures
import Templates
import YAML

/// What the program knows before it sees any input: signatures and causes, with what is wrong with
/// their files.
struct TriageKnowledge {
  let library: SignatureLibrary
  /// The causes, which are read when something was found that they may explain.
  let causes: Lazy<CauseLibrary>
  /// How programs word their failures.
  let failures: Lazy<FailureKnowledge>
  /// The signatures, compiled.
  let index: SignatureIndex
  /// The findings and causes that `--ignore` names.
  var ignored: [String] = []
  private let folders: [PatternFolder]

  /// One message for each mistake in the user's pattern files, whatever the input.
  var problems: [String] { Self.problems(of: library, failures.value, in: folders) }

  /// The same as lines for standard error.
  var warnings: String { problems.map { "warning: \($0)\n" }.joined() }

  /// From so many bytes of logs on, all is made ready at once: something will be found.
  private static let largeInput = 1 << 16

  /// The folder that the environment names is not there.
  struct Missing: Error {
    var message: String
  }

  /// Reads the built-in patterns and those that the user adds; later ones win.
  init(_ environment: [String: String], adding added: [String]) throws(Missing) {
    let sources: PatternSources
    do {
      sources = try PatternSources(named: environment["LOGTRIAGE_PATTERNS"], adding: added)
    } catch {
      throw Missing(message: error.message)
    }
    let folders = sources.folders
    let failures = Lazy { Self.failures(SignatureLibrary.knowledgeFiles(in: folders)) }
    // The first line of a log needs both, and they are half of a short run.
    let (library, phrases) = Parallel.both(
      { SignatureLibrary(folders, .matching) }, { KnownPhrases(failures.value) })
    self.library = library
    self.folders = folders
    causes = Lazy { CauseLibrary(Self.causes(library.causeFiles).compactMap { try? $0.get() }) }
    self.failures = failures
    index = SignatureIndex(of: library, phrases: Lazy(made: phrases))
  }

  /// The mistakes in the signatures, causes, products and wordings that were read from some folders.
  static func problems(
    of library: SignatureLibrary, _ failures: FailureKnowledge, in folders: [PatternFolder]
  ) -> [String] {
    UserPatterns.distinct(
      library.problems.map(\.description) + UserPatterns.problems(in: folders)
        + failures.problems.map(\.description))
  }

  static func failures(_ speech: [SignatureFile]) -> FailureKnowledge {
    func files(below folder: String) -> [KnowledgeFile] {
      speech.filter { $0.id.hasPrefix(folder) }.map { file in
        file.document.map { KnowledgeFile(path: file.path, document: $0) }
          ?? KnowledgeFile(path: file.path, bytes: file.bytes)
      }
    }
    return FailureKnowledge(products: files(below: "products/"), wordings: files(below: "wording/"))
  }

  private static func causes(_ files: [SignatureFile]) -> [Result<Cause, CauseFileError>] {
    Parallel.map(files, inOneRun: files.last?.document != nil) { file in
      Result { () throws(CauseFileError) in
        if let document = file.document {
          return try CauseFile.readForWeighing(document, id: file.id, path: file.path)
        }
        return try CauseFile.readForWeighing(file.bytes, id: file.id, path: file.path)
      }
    }
  }

  /// Analyses what stands at some paths.
  ///
  /// - Returns: The messages that say why, if nothing there is evidence.
  func analyze(
    _ paths: [String], explained: String? = nil, baseline: TemplateBaseline? = nil,
    threads: Int = LogReading.processors, selection: LineSelection? = nil, linesAround: Int = 0,
    terminal: Terminal
  ) -> Result<BundleReading, NoEvidence> {
    var input: ReplayedText?
    // Both ends of the log, and lines of it once more, are read beside the analysis.
    if paths.contains("-"), selection?.hasTimes == true || linesAround > 0 {
      do throws(LogStreamError) {
        input = try ReplayedText(path: "-", folder: terminal.environment["TMPDIR"] ?? "/tmp")
      } catch {
        return .failure(
          NoEvidence(messages: ["standard input cannot be kept: \(EvidenceIntake.words(error))"]))
      }
    }
    let intake = EvidenceIntake(
      paths: paths, input: input, temporaryFolder: terminal.environment["TMPDIR"])
    guard intake.hasEvidence else {
      let list = paths.joined(separator: ", ")
      return .failure(
        NoEvidence(
          messages: intake.problems.isEmpty
            ? ["\(list): nothing in it is a log, a compose file or a saved answer"]
            : intake.problems))
    }
    if intake.files(.log).reduce(0, { $0 + $1.entry.size }) >= Self.largeInput {
      _ = Parallel.both({ [causes] in causes.value.causes.count }, { [index] in index.prepare() })
    }
    var run = TriageRun(
      intake: intake, library: library, index: index, causes: causes, failures: failures,
      explained: explained)
    run.ignored = ignored
    run.baseline = baseline
    run.threads = threads
    run.selection = selection
    run.linesAround = linesAround
    run.progress = Self.progress(intake, terminal)
    let outcome = run.run()
    run.progress?.finish()
    if let refusal = outcome.refusal {
      return .failure(NoEvidence(messages: [refusal.reason], status: refusal.status))
    }
    return .success(BundleReading(intake: intake, outcome: outcome))
  }

  private static func progress(
    _ intake: EvidenceIntake, _ terminal: Terminal
  ) -> ReadingProgress? {
    guard terminal.errorsAreTerminal, terminal.environment["TERM"] != "dumb" else { return nil }
    return ReadingProgress(
      total: intake.files(.log).reduce(0) { $0 + $1.entry.size }, columns: terminal.width,
      show: CommandLineProgram.writeError)
  }

  /// Nothing of what was named can be analysed.
  struct NoEvidence: Error {
    var messages: [String]
    var status = ExitStatus.incomplete

    var outcome: CommandLineProgram.Outcome {
      ("", messages.map { "error: \($0)\n" }.joined(), status.rawValue)
    }
  }
}
