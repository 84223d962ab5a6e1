package import Diagnosis
import EvidenceFiles
package import Failures
package import Signatures
import Templates
package import YAML

/// What the program knows before it sees any input: signatures and causes, with what is wrong with
/// their files.
package struct TriageKnowledge: Sendable {
  package let library: SignatureLibrary
  /// The causes, which are read when something was found that they may explain.
  package let causes: Lazy<CauseLibrary>
  /// How programs word their failures.
  package let failures: Lazy<FailureKnowledge>
  /// The signatures, compiled.
  package let index: SignatureIndex
  /// The findings and causes that `--ignore` names.
  package var ignored: [String] = []
  private let folders: [PatternFolder]

  /// One message for each mistake in the user's pattern files, whatever the input.
  package var problems: [String] { Self.problems(of: library, failures.value, in: folders) }

  /// The same as lines for standard error.
  package var warnings: String { problems.map { "warning: \($0)\n" }.joined() }

  /// The folder that the environment names is not there.
  package struct Missing: Error {
    package var message: String

    package init(message: String) {
      self.message = message
    }
  }

  /// Reads the built-in patterns and those that the user adds; later ones win.
  package init(_ environment: [String: String], adding added: [String]) throws(Missing) {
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
  package static func problems(
    of library: SignatureLibrary, _ failures: FailureKnowledge, in folders: [PatternFolder]
  ) -> [String] {
    UserPatterns.distinct(
      library.problems.map(\.description) + UserPatterns.problems(in: folders)
        + failures.problems.map(\.description))
  }

  package static func failures(_ speech: [SignatureFile]) -> FailureKnowledge {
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
}
