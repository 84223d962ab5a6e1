import Basics
import Builds
import ComposeFile
import Diagnosis
package import Findings
import Intake
import Places
import Platform
import ReportModel

extension BundleReading {
  /// The excerpts for the report's errors, not yet redacted; `requested` files come right after the first error.
  package func briefing(adding requested: [String] = []) -> Briefing {
    BriefingComposer(ErrorSearch(self, in: project)).briefing(adding: requested)
  }
}

/// Ranks the excerpts of a briefing: a few lines of everything first, and then more of the best.
private struct BriefingComposer {
  typealias Excerpt = Briefing.Excerpt

  private let search: ErrorSearch
  private let quoting: FileQuoting
  private var report: TriageReport { search.reading.outcome.report }
  private var sources: ProjectSources { search.project.sources }

  /// The numbers of lines that an excerpt has.
  private static let glance = 9
  private static let function = 25
  private static let page = 120
  private static let maxRequestedFiles = 8
  private static let maxImports = 4
  private static let maxNames = 40

  init(_ search: ErrorSearch) {
    self.search = search
    quoting = FileQuoting(search.project)
  }

  func briefing(adding requested: [String]) -> Briefing {
    var briefing = Briefing()
    var asked: [Excerpt] = []
    for path in requested.prefix(Self.maxRequestedFiles) {
      let file = search.project.folder + path.trimmingPrefix("./")
      asked.append(quoting.excerpt(.lead, of: file, count: 3 * Self.page, "requested"))
      if sources.text(of: file) == nil {
        briefing.notes.append(
          "\(path.prefix(200)) is no source or settings file that may be shown.")
      }
    }
    briefing.excerpts = ranked(with: asked).filter { excerpt in !excerpt.lines.isEmpty }
    briefing.secrets = quoting.environmentSecrets
    if sources.isPartial { briefing.notes.append(BriefedProject.partialSearchNote) }
    return briefing
  }

  private func ranked(with requested: [Excerpt]) -> [Excerpt] {
    guard let first = search.errors.first.map(search.leads) else {
      return requested + markedLines + composeFiles
    }
    let handler = [first.handler].compactMap(\.self)
    let used = (first.positions + handler).first.map(WordSearch(sources).definitions) ?? []
    let shown = first.lines.joined(separator: "\n")
    let others = search.errors.dropFirst().filter { error in
      error.service != first.error.service
        || !shown.contains(LogPassage.mark(of: error.quote?.text ?? ""))
    }.map(search.leads)
    let setup = ServiceSetup(for: first, search)
    let named = first.positions + first.named.filter { lead in lead.kind == .namedFile }
    let defined = first.byWords.filter { lead in lead.kind == .definition }
    let best =
      Array([named.prefix(1), first.byWords.prefix(1), defined.prefix(1)].joined()) + handler
    let ranks: [[Excerpt]] = [
      log(of: first, .error), requested, markedLines,
      excerpts(at: named.prefix(2), count: Self.function),
      excerpts(at: handler, count: Self.function),
      excerpts(at: first.byWords.prefix(3), count: Self.glance),
      setup.definition, containerFacts(of: first.error.service),
      runningSettings(of: first.error.service),
      excerpts(at: named.dropFirst(2).prefix(4), count: Self.glance),
      others.prefix(2).flatMap(summary), requested, setup.start,
      excerpts(at: used.prefix(3), count: Self.function), others.dropFirst(2).flatMap(summary),
      excerpts(at: first.byWords.dropFirst(3), count: Self.glance),
      // Imports stand at the top of a file.
      best.map { lead in quoting.excerpt(.lead, of: lead.file, count: Self.function, lead.reason) },
      named.filter { lead in lead.line == nil }.prefix(1).map(end),
      peers(of: first, setup), setup.configuration,
      names(in: [setup.context].compactMap(\.self) + best.map(\.file).map(ImagePath.parent)),
      excerpts(at: best, count: Self.page),
      excerpts(at: named.dropFirst().prefix(10), count: 2 * Self.function),
      excerpts(at: used.prefix(2), count: Self.page), imports(of: first.positions + handler),
      log(of: first, .log),
      composeFiles,
    ]
    return Array(ranks.joined())
  }

  // MARK: Logs

  private func log(of leads: ErrorLeads, _ kind: Excerpt.Kind, maxLines: Int = page) -> [Excerpt] {
    guard let passage = leads.passage else { return [] }
    let lines = SecretMarks.lines(passage.lines)
    let indices = (kind == .error ? passage.core : passage.surroundings).prefix(maxLines)
    return [Excerpt(kind, title(of: leads.error), lines: indices.map { index in lines[index] })]
  }

  private func title(of error: BriefedError) -> String {
    if error.failedStep != nil { return "The output of the failed build step" }
    let log =
      report.singleLogFile == nil && error.service != "stdin" ? "log of \(error.service)" : "log"
    return error.quote?.line.map { line in "The \(log) around line \(line)" }
      ?? "The end of the \(log)"
  }

  /// A further error with its best places.
  private func summary(of leads: ErrorLeads) -> [Excerpt] {
    let places = leads.positions.prefix(1) + leads.byWords.prefix(1)
    return log(of: leads, .error, maxLines: Self.glance) + excerpts(at: places, count: Self.glance)
  }

  // MARK: Files

  private func excerpts(at leads: some Sequence<Lead>, count: Int) -> [Excerpt] {
    leads.map { lead in
      // What is defined follows the line that names it.
      guard lead.kind == .definition || lead.kind == .route, let line = lead.line else {
        return quoting.excerpt(.lead, of: lead.file, around: lead.line, count: count, lead.reason)
      }
      return quoting.excerpt(
        .lead, of: lead.file, lines: Array((line - 2)..<(line + max(count, Self.function))),
        lead.reason)
    }
  }

  /// The start of each file that the failing code imports.
  private func imports(of code: [Lead]) -> [Excerpt] {
    guard let file = code.first?.file else { return [] }
    return sources.files(importedBy: file).prefix(Self.maxImports).map { path in
      quoting.excerpt(.lead, of: path, count: 2 * Self.function, "the failing code imports it")
    }
  }

  /// What a named file lacks is added at its end.
  private func end(of lead: Lead) -> Excerpt {
    quoting.excerpt(.lead, of: lead.file, around: .max, count: Self.function, lead.reason)
  }

  /// The lines that the report itself marks or edits.
  private var markedLines: [Excerpt] {
    let cause = report.assessment.causes.first
    let places = (cause?.places ?? []) + report.decisive.prefix(2).flatMap(\.places)
    let edits = report.assessment.remedies.first?.edits ?? []
    let cited = report.findings.filter { finding in
      finding.kind == .compose && cause?.supporting.contains(finding.id) == true
    }
    var lines: [(file: String, line: Int?)] = report.code.prefix(1).map { code in
      (code.file ?? "", code.line)
    }
    lines += places.map { place in (place.file, place.line) }
    lines += edits.map { edit in (edit.file, edit.line) }
    lines += cited.flatMap(\.samples).map { sample in (sample.source, sample.line) }
    return lines.prefix(5).map { file, line in
      quoting.excerpt(
        .lead, of: file, around: line, count: Self.glance, "the error leads to line \(line ?? 1)")
    }
  }

  private var composeFiles: [Excerpt] {
    let unused = sources.paths.filter { path in path.matches(glob: "*compose*.y*ml") }
    return (search.project.compose?.files ?? unused).prefix(3).map { file in
      quoting.excerpt(.setup, of: file, count: 2 * Self.page, "defines the services")
    }
  }

  // MARK: Surroundings

  /// The settings and last lines of the services that the error names, or else of those around its own.
  private func peers(of leads: ErrorLeads, _ setup: ServiceSetup) -> [Excerpt] {
    let words = Set(
      (leads.error.quote?.text ?? "").split { character in !character.isAlphanumeric(or: "_-") })
    let others = (search.project.compose?.services ?? []).filter { service in
      service.name != setup.service?.name
    }
    let named = others.filter { service in words.contains(service.name[...]) }
    let assessment = report.assessment
    let needed =
      assessment.services.first { status in status.name == leads.error.service }?.dependsOn ?? []
    let related = needed + (assessment.incidents.first?.affected ?? [])
    let peers = named.isEmpty ? others.filter { service in related.contains(service.name) } : named
    return peers.prefix(2).flatMap { peer -> [Excerpt] in
      let end = SecretMarks.lines(search.reader.end(of: peer.name)?.lines ?? []).reversed().prefix(
        5)
      return setup.blocks(of: peer) + setup.mounted(by: peer).prefix(1)
        + [Excerpt(.log, "The last lines of \(peer.name)", lines: Array(end))]
    }
  }

  private func containerFacts(of service: String) -> [Excerpt] {
    guard !search.reading.outcome.containers.isEmpty else { return [] }
    let outline = StackOutline(search.reading.intake)
    let state =
      outline.services[service].map { facts in ["\(service): " + facts.joined(separator: "; ")] }
      ?? []
    let links = (outline.connections + outline.mounts).filter { link in
      link.services.contains(service)
    }
    let paths = search.evidence.workspace?.services[service]?.containerPaths ?? []
    return [
      Excerpt(
        .facts, "Containers, connections and mounts",
        lines: SecretMarks.lines(paths + state + links.map(\.text)))
    ]
  }

  /// What a container runs with, where no compose file says it.
  private func runningSettings(of service: String) -> [Excerpt] {
    guard search.project.compose == nil else { return [] }
    let services = Set(report.assessment.services.map(\.name))
    let settings = (search.reading.outcome.runningSettings ?? []).filter { setting in
      setting.service == service && !setting.value.isEmpty
    }
    let lines = zip(1..., settings.prefix(Self.page)).map { number, setting in
      let text = "\(setting.path.trimmingPrefix("environment."))=\(setting.value)"
      var line = Briefing.Line(number: number, text: text)
      if setting.path.hasPrefix("environment."),
        let secret = SecretMarks.secret(inVariable: text, services: services)
      {
        line.mark([secret])
      }
      return line
    }
    return [Excerpt(.facts, "Settings of \(service)", lines: lines)]
  }

  private func names(in folders: [String]) -> [Excerpt] {
    let paths = search.evidence.workspace?.listing?.files ?? sources.paths
    let rows = folders.distinct().compactMap { folder -> String? in
      let names = paths.compactMap { path in ImagePath.remainder(of: path, below: folder) }.map {
        rest in
        rest.firstIndex(of: "/").map { slash in String(rest[...slash]) } ?? rest
      }
      return names.isEmpty
        ? nil : "./\(folder): " + names.distinct().sorted().listed(max: Self.maxNames)
    }
    return [Excerpt(.facts, "Some files nearby", lines: SecretMarks.lines(rows))]
  }
}

extension Lead {
  fileprivate var reason: String {
    switch kind {
    case .position, .launcher: "the error names line \(line ?? 1)"
    case .movedPosition: "the trace quotes line \(line ?? 1)"
    case .namedFile: "the log names this file"
    case .route: "line \(line ?? 1) declares the route"
    case .words: "line \(line ?? 1) has words of the error"
    case .definition: "line \(line ?? 1) defines \(word)"
    }
  }
}
