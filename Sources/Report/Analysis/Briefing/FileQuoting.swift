import Basics
import ComposeFile
import Findings
import Intake
import Places

/// Cuts excerpts from the files of a project, with their secrets marked.
struct FileQuoting {
  private let project: BriefedProject
  private let services: Set<String>

  /// A secret may begin so many lines above an excerpt.
  private static let maxSecretLines = 100
  private static let maxLineBytes = 600
  private static let maxEnvironmentFiles = 16

  init(_ project: BriefedProject) {
    self.project = project
    services = Set(project.compose?.services.map(\.name) ?? [])
  }

  /// The long values of the env files that are not known to be harmless; examples have no real ones.
  var environmentSecrets: [String] {
    let files = project.sources.paths.filter { path in
      path.containsBytes(of: "env") || project.policy.settings.contains(path)
    }
    let real = files.filter { path in
      project.policy.isEnvironment(path)
        && !["example", "sample", "template"].contains(where: path.hasSuffix)
    }
    let lines = real.prefix(Self.maxEnvironmentFiles).flatMap(project.sources.lines)
    return lines.filter { line in !line.hasPrefix("#") }
      .compactMap { line in SecretMarks.secret(inVariable: line, services: services) }
      .filter { value in value.utf8.count >= 8 }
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
      kind, String(file.trimmingPrefix(project.folder)), reason: reason,
      lines: lines(numbers, of: file))
  }

  /// The lines of some numbers, in that order; a very long line is left out, since a cut could expose a secret.
  func lines(_ numbers: [Int], of file: String) -> [Briefing.Line] {
    let all = project.sources.lines(of: file)
    let isEnvironment = project.policy.isEnvironment(file)
    let present = numbers.filter { number in
      all.indices.contains(number - 1) && all[number - 1].utf8.count <= Self.maxLineBytes
        && project.keptLines[file]?.contains(number) != false
    }
    guard let low = present.min(), let high = present.max() else { return [] }
    let first = max(1, low - Self.maxSecretLines)
    let marked = SecretMarks.lines(all[(first - 1)..<min(all.count, high + 2)], from: first)
    let isCode = SourcePolicy.isCode(file) && !file.hasSuffix("sh")
    return present.map { number in
      var line = marked[number - first]
      line.mark(SecretMarks.keys(in: line.text, isCode: isCode))
      if isEnvironment, let secret = SecretMarks.secret(inVariable: line.text, services: services) {
        line.mark([secret])
      }
      return line
    }
  }
}
