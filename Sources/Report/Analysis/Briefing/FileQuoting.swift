import Basics
import ComposeFile
import Findings
import Intake
import Places
import Redaction

/// Cuts excerpts from the files of a project, with their secrets marked.
final class FileQuoting {
  private let project: BriefedProject
  private(set) lazy var environment: EnvironmentPolicy = EnvironmentPolicy(
    project.compose, names: containerNames, text: project.sources.text)
  private let containerNames: [String]
  /// The lines of each quoted file; secrets are marked on the whole file, since one may span lines.
  private var markedFiles: [String: [Briefing.Line]] = [:]

  /// The lines near which alone source code is quoted: no redaction finds a password without a name.
  var errorLines: [(file: String, line: Int?)]?

  private static let maxDistanceToError = 6
  private static let maxLineBytes = 600
  private static let maxEnvironmentFiles = 16

  init(_ project: BriefedProject, _ evidence: StackEvidence) {
    self.project = project
    containerNames = evidence.containerNames
  }

  /// The long values of the env files that are not known to be harmless; examples have no real ones.
  var environmentSecrets: [String] {
    let files = project.sources.paths.filter { path in
      path.containsBytes(of: "env") || project.policy.settings.contains(path)
    }
    let real = files.filter { path in
      project.policy.isEnvironment(path)
        && !SourcePolicy.isTemplate(path)
    }
    let lines = real.prefix(Self.maxEnvironmentFiles).flatMap(project.sources.lines)
    return lines.compactMap { line in environment.secretValue(in: line) }
      .filter { value in value.utf8.count >= EnvironmentValues.minSearchedBytes }
  }

  /// A briefing of some excerpts that were cut here.
  func briefing(of excerpts: [Briefing.Excerpt]) -> UnredactedBriefing {
    var briefing = Briefing()
    briefing.excerpts = excerpts.filter { excerpt in !excerpt.lines.isEmpty }
    briefing.secrets = environmentSecrets
    if project.sources.isPartial { briefing.notes.append(BriefedProject.partialSearchNote) }
    let titles = Set(briefing.excerpts.map(\.title))
    let quoted = markedFiles.keys.filter { path in titles.contains(project.title(of: path)) }
    // A log may repeat a secret of a compose file that no excerpt shows.
    let paths = ((project.compose?.files ?? []) + quoted.sorted()).distinct()
    return UnredactedBriefing(
      briefing: briefing, files: paths.map { path in (path, project.sources.text(of: path) ?? "") })
  }

  /// So many lines of a file, from one line outwards.
  func excerpt(
    _ kind: Briefing.Excerpt.Kind, of file: String, around line: Int? = nil, count: Int,
    _ reason: String
  )
    -> Briefing.Excerpt
  {
    let total = project.sources.lines(of: file).count
    let middle = min(max(1, line ?? 1), total)
    let outwards = (0..<count).flatMap { distance in [middle - distance, middle + distance + 1] }
    let numbers = outwards.filter { number in number >= 1 && number <= total }.prefix(count)
    return excerpt(kind, of: file, lines: Array(numbers), reason)
  }

  func excerpt(
    _ kind: Briefing.Excerpt.Kind, of file: String, lines numbers: [Int], _ reason: String
  )
    -> Briefing.Excerpt
  {
    Briefing.Excerpt(
      kind, project.title(of: file), reason: reason,
      lines: lines(numbers, of: file))
  }

  /// The lines of some numbers, in that order; a very long line is left out, since a cut could expose a secret.
  func lines(_ numbers: [Int], of file: String) -> [Briefing.Line] {
    let all = project.sources.lines(of: file)
    let isEnvironment = project.policy.isEnvironment(file)
    let isCode = SourcePolicy.isCode(file) && !file.hasSuffix("sh")
    let anchors = errorLines?.compactMap { place in place.file == file ? place.line : nil }
    func isNearError(_ number: Int) -> Bool {
      anchors?.contains { line in abs(number - line) <= Self.maxDistanceToError } ?? true
    }
    let present = numbers.filter { number in
      all.indices.contains(number - 1) && all[number - 1].utf8.count <= Self.maxLineBytes
        && project.keptLines[file]?.contains(number) != false
        && (!isCode || isNearError(number))
    }
    guard !present.isEmpty else { return [] }
    let marked = markedFiles[file] ?? SecretMarks.lines(all, ofFile: file)
    markedFiles[file] = marked
    return present.map { number in
      var line = marked[number - 1]
      if !isCode { line.mark(Redactor.keys(in: line.text)) }
      if isEnvironment { line.mark(by: environment) }
      return line
    }
  }
}
