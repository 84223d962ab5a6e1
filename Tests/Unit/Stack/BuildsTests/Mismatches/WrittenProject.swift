import Basics
import Builds
import ComposeFile
import FileMismatches
import Findings
import StackModel

/// A project in memory whose service `api` is built from its folder.
struct WrittenProject {
  let stack: Stack
  private let texts: [String: String]

  private static let dependencies = [
    FailingProcess.Dependency(
      "typescript", manifest: "package.json", line: 9, isForDevelopment: true),
    FailingProcess.Dependency("next", manifest: "package.json", line: 4, isForDevelopment: false),
    FailingProcess.Dependency(
      "gunicorn", manifest: "requirements.txt", line: 2, isForDevelopment: false),
  ]

  /// `settings` are further lines of the service.
  init(_ dockerfile: String, settings: String = "", files: [String: String] = [:]) {
    let compose = "services:\n  api:\n    build: .\n    \(settings)\n"
    let texts = files.merging(["Dockerfile": dockerfile + "\n", "compose.yaml": compose]) {
      own, _ in own
    }
    let read: ComposeProject.FileReader = { path in texts[path].map { text in Array(text.utf8) } }
    var input = InputFiles(paths: Array(texts.keys), isComplete: true, readFile: read)
    input.listing.unvisited = ["vendor"]
    input.listing.nonExecutableScripts = texts.keys.filter(ImageState.isScriptName)
    self.texts = texts
    stack = Stack(ComposeProject(readFile: read), files: input)
  }

  func mismatch(afterError line: String) -> FileMismatch? {
    var process = FailingProcess(containerOf: "api", in: stack)
    process.dependencies = Self.dependencies
    return process.mismatch(for: Evidence(source: "-", text: line))
  }

  /// The lines that the correction of a container's error adds; nil without an edit.
  func edit(afterError line: String) -> String? {
    addedLines(of: mismatch(afterError: line)?.correction)
  }

  /// The same for an instruction that fails with some output.
  func edit(after instruction: String, prints output: String) -> String? {
    let log =
      "------\n > [2/2] \(instruction):\n0.1 \(output)\n------\nfailed to solve: process \"x\" did not complete"
    let diagnosis = FailedBuild(Array(log.utf8), source: "-").map { failure in
      BuildDiagnosis(failure, in: stack) { _ in Self.dependencies }
    }
    return addedLines(of: diagnosis?.correction)
  }

  func addedLines(of correction: FileCorrection?) -> String? {
    guard let (path, after) = correction?.files.first else { return nil }
    let rows = UnifiedDiff([(path, Array((texts[path] ?? "").utf8), after)]).outline
    return rows.filter { row in row.first == "+" }.map { row in row.dropFirst().trimmingBlanks }
      .joined(separator: "\n")
  }
}
