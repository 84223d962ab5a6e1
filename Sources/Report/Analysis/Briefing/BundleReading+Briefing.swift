import Basics
import Diagnosis
import Findings
package import Intake
import Places
import Redaction
import ReportModel

extension BundleReading {
  /// The excerpts for a ticket or a bundle: only what the errors name, and how their service is set up.
  package func briefing() -> UnredactedBriefing {
    BriefingComposer(ErrorSearch(self, in: project)).forTicket()
  }

  /// The excerpts for a model: also what it has requested, and the best matches in the whole project.
  package func modelBriefing(budget: Int = Briefing.defaultBudget, requests: [String] = [])
    -> UnredactedBriefing
  {
    let search = ErrorSearch(self, in: project ?? assumedProject)
    return BriefingComposer(search).forModel(budget: budget, requests: requests)
  }

  /// Lets a model's briefing search the user's current project although nothing ties the logs to it.
  ///
  /// Returns the sentence that names the searched folder; nil for an input that brings its own files.
  package mutating func assumeProject(_ current: () -> LocalProject?) -> String? {
    if let project {
      return "The prompt includes files from \(project.sourceRoot ?? project.folder)."
    }
    guard !hasProjectFiles, outcome.composeSettings == nil, let local = intake.project ?? current()
    else { return nil }
    assumedProject = local
    outcome.report.notes.removeAll { [unusedProjectNote] note in note == unusedProjectNote }
    return
      "The prompt includes files from \(local.sourceRoot ?? local.folder), although nothing shows "
      + "that the log comes from there (disable with --no-project)."
  }

  /// One file that the source policy allows, as a briefing of all its lines.
  package func briefing(ofFile path: String, text: String) -> UnredactedBriefing {
    let search = ErrorSearch(self, in: nil)
    var project = search.project
    project.replaceSources(byFile: path, text: text)
    let quoting = FileQuoting(project, search.evidence)
    let count = project.sources.lines(of: path).count
    return quoting.briefing(of: [quoting.excerpt(.lead, of: path, count: count, "")])
  }

  /// Teaches the whole text of each source file from which the report or a proposed diff has lines.
  func learnQuotedSources(into redactor: inout Redactor) {
    let report = outcome.report
    var paths = (report.code + report.errors.entries.compactMap(\.code)).compactMap(\.file)
    paths += (report.decisive.flatMap(\.places) + report.assessment.causes.flatMap(\.places)).map(
      \.file)
    for line in (report.proposal?.diff ?? "").split(separator: "\n") where line.hasPrefix("+++ ") {
      paths += [String(line.dropFirst(4)), String(line.trimmingPrefix("+++ b/"))]
    }
    guard let project, !paths.isEmpty else { return }
    let folder = SourceFolder(project.folder, SourcePolicy(nil))
    for path in paths.distinct() {
      let text =
        if let searchedProject { searchedProject.text(titled: path) } else { folder.text(of: path) }
      guard let text else { continue }
      redactor.learn(file: path, Array(text.utf8), isSecret: false)
      redactor.literals?.add(file: path, Array(text.utf8))
    }
  }
}
