import Basics
import ComposeFile
import Diagnosis
import Docker
import Findings
import Intake
import Places
import Platform
import ReportModel

/// Orders the excerpts of a briefing: the error, the exact locations, the service's setup, and
/// for a model the best matches in the project and the names of further files.
struct BriefingComposer {
  typealias Excerpt = Briefing.Excerpt

  private let search: ErrorSearch
  private let quoting: FileQuoting
  private let first: ErrorLeads
  private let others: [ErrorLeads]
  private let setup: ServiceSetup
  private var report: TriageReport { search.reading.outcome.report }
  private var sources: ProjectSources { search.project.sources }

  /// The numbers of lines that an excerpt has.
  private static let glance = 9
  private static let function = 25
  private static let page = 120
  /// The bytes for the replies that say which requested lines did not fit.
  private static let roomForReplies = 500

  init(_ search: ErrorSearch) {
    self.search = search
    quoting = search.quoting
    first = search.leads(of: search.errors.first ?? .unknown)
    others = search.errors.dropFirst().map(search.leads)
    setup = ServiceSetup(for: first, search, quoting)
  }

  func forTicket() -> UnredactedBriefing {
    quoting.errorLines = errorLines
    // The files of a repaired stack no longer show how it was set up when it failed.
    let isOver = report.assessment.verdict == .recovered
    var ranks = [errorAndCode, isOver ? [] : definition, furtherLocations]
    if !isOver {
      ranks += [setup.start, peers, excerpts(at: locations.prefix(1), count: Self.page)]
    }
    ranks += [log(of: first, .log), isOver ? [] : composeFiles]
    return quoting.briefing(of: Array(ranks.joined()))
  }

  /// The lines of the project that the errors lead to.
  private var errorLines: [(file: String, line: Int?)] {
    let leads = ([first] + others).flatMap(\.exactLines).filter { lead in lead.kind != .launcher }
    return (leads + handlers).map { lead in (lead.file, lead.line) } + markedPlaces
  }

  /// `budget` is the room for excerpts in bytes.
  func forModel(budget: Int, requests: [String]) -> UnredactedBriefing {
    // A bundle may hold more of a file than a ticket may quote.
    if !search.project.keptLines.isEmpty { quoting.errorLines = errorLines }
    let retrieved = RetrievedExcerpts(for: first, others: others, search.project, quoting)
    let roomForNames = min(budget / 10, 4000)
    var essential = requests.isEmpty ? errorAndCode : errorAndCode.fitted(to: budget / 2)
    let used = essential.map { excerpt in min(excerpt.size, budget / 4) }.reduce(0, +)
    let roomForRequests = budget - used - roomForNames - Self.roomForReplies
    essential += RequestedExcerpts(requests, search.project, quoting).excerpts(
      within: roomForRequests)

    // Build and settings files get a third of the room.
    var settings = definition + setup.missingFiles
    // Once a frame is known, the code that starts the program matters little.
    let start = setup.start.filter { excerpt in
      first.positions.isEmpty || !SourcePolicy.isCode(excerpt.title)
    }
    for excerpt in start + retrieved.settings(within: budget / 6) + peers
    where (settings + [excerpt]).size <= budget / 3 {
      settings.append(excerpt)
    }
    let ranks = [
      errorAndCode, settings, namedCode, furtherLocations, usedDefinitions, retrieved.imports,
      log(of: first, .log).fitted(to: budget / 3),
      retrieved.best(within: budget), setup.start, peers, log(of: first, .log), composeFiles,
    ]
    let rest = Array(ranks.joined())
    let shown = Set((essential + rest).fitted(to: budget - roomForNames).map(\.title))
    let names = retrieved.fileNames(besides: shown, within: roomForNames)
    var result = quoting.briefing(of: essential + [names] + rest)
    if search.reading.project == nil, search.project.isLocal {
      result.briefing.notes.append(
        "The files are from the user's current project; nothing shows that the log comes from it.")
    }
    return result
  }

  /// The lines and files for which the first error has exact evidence, the best first.
  private var locations: [Lead] {
    let files = first.named.filter { lead in lead.line == nil }
    let exact = first.exactLines
    let frames = first.positions.count
    return Array(
      [exact.prefix(min(2, frames)), exact[frames...], files[...], exact[..<frames].dropFirst(2)]
        .joined())
  }

  private var errorAndCode: [Excerpt] {
    log(of: first, .error) + markedLines + excerpts(at: locations.prefix(3), count: Self.function)
  }

  /// What the error names: a definition with its body, and the uses of a rare name.
  ///
  /// Other services are searched too, since a client may ask for what its server lacks.
  private var namedCode: [Excerpt] {
    func occurrences() -> [Lead] {
      first.headline.prefix(1).flatMap(ExactSearch(sources).occurrences)
    }
    let own = occurrences()
    let scope = exchange(&sources.scope, with: nil)
    defer { sources.scope = scope }
    let leads = own + (scope == nil ? [] : occurrences())
    let definitions = leads.filter { lead in lead.kind == .definition }
    return excerpts(at: definitions.prefix(1), count: Self.page / 2)
      + excerpts(at: leads.distinct(by: \.file).prefix(5), count: Self.glance)
  }

  /// The imported functions and types that the failing lines use.
  private var usedDefinitions: [Excerpt] {
    let found = first.exactLines.prefix(2).flatMap { lead in
      ExactSearch(sources).definitions(
        usedIn: sources.code(at: lead), among: sources.files(importedBy: lead.file))
    }
    return found.distinct(by: \.word).prefix(3).flatMap { lead -> [Excerpt] in
      // The rest of a short file has the base classes and constants of the definition.
      let length = sources.lines(of: lead.file).count
      return length <= 2 * Self.function
        ? [quoting.excerpt(.lead, of: lead.file, around: lead.line, count: length, lead.reason)]
        : excerpts(at: [lead], count: Self.function)
    }
  }

  /// The message that introduces an exception leads to the code that caught it.
  private var handlers: ArraySlice<Lead> {
    let messages = first.lines.filter(ExactSearch.statesError).prefix(3)
    return ExactSearch(sources).statements(writing: Array(messages)).prefix(1)
  }

  private var furtherLocations: [Excerpt] {
    // Imports are at the top of a file.
    let imports = locations.prefix(1).map { lead in
      quoting.excerpt(.lead, of: lead.file, count: Self.function, lead.reason)
    }
    return imports + excerpts(at: locations.dropFirst(3).prefix(4) + handlers, count: Self.glance)
      + others.flatMap(summary)
  }

  /// How the failing service is built and run; where it is unknown, how all services are.
  private var definition: [Excerpt] {
    let service = first.error.service
    return setup.definition + (setup.service == nil ? composeFiles.prefix(1) : [])
      + containerFacts(of: service) + runningSettings(of: service)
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
    let places =
      leads.positions.prefix(1) + leads.exactLines.dropFirst(leads.positions.count).prefix(1)
    let mark = LogPassage.mark(of: leads.error.quote?.text ?? "")
    let isShown =
      leads.error.service == first.error.service
      && first.lines.contains { line in line.contains(mark) }
    return (isShown ? [] : log(of: leads, .error, maxLines: Self.glance))
      + excerpts(at: places, count: Self.glance)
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

  /// The lines that the report itself marks or edits.
  private var markedPlaces: [(file: String, line: Int?)] {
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
    return lines.prefix(5).map { file, line in (search.project.path(reported: file), line) }
  }

  private var markedLines: [Excerpt] {
    markedPlaces.map { file, line in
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
  private var peers: [Excerpt] {
    let words = Set(
      (first.error.quote?.text ?? "").split { character in !character.isAlphanumeric(or: "_-") })
    let others = (search.project.compose?.services ?? []).filter { service in
      service.name != setup.service?.name
    }
    let named = others.filter { service in words.contains(service.name[...]) }
    let assessment = report.assessment
    let needed =
      assessment.services.first { status in status.name == first.error.service }?.dependsOn ?? []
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
    let known = search.evidence.workspace?.services[service]
    let paths = (known?.versionFacts ?? []) + (known?.containerPaths ?? [])
    return [
      Excerpt(
        .facts, "Containers, connections and mounts",
        lines: SecretMarks.lines(paths + state + links.map(\.text)))
    ]
  }

  /// What a container runs with, where no compose file says it.
  private func runningSettings(of service: String) -> [Excerpt] {
    guard search.project.compose == nil else { return [] }
    let settings = (search.reading.outcome.runningSettings ?? []).filter { setting in
      setting.service == service && !setting.value.isEmpty
    }
    let lines = zip(1..., settings.prefix(Self.page)).map { number, setting in
      let text = "\(setting.path.trimmingPrefix("environment."))=\(setting.value)"
      var line = Briefing.Line(number: number, text: text)
      if setting.path.hasPrefix("environment.") { line.mark(by: quoting.environment) }
      return line
    }
    return [Excerpt(.facts, "Settings of \(service)", lines: lines)]
  }
}

extension Workspace.Service {
  /// What is known of its versions, whether or not an update is blamed.
  fileprivate var versionFacts: [String] {
    let ofRebuild = rebuild.map { rebuild in
      "its rebuild at \(Phrase.zonedClock(rebuild.time)) updated \(ImageHistory.Rebuild.list(rebuild.updates))"
    }
    let ofImage = imageHistory.map { history in
      let former = history.former.map { image in "; an earlier one: \(image.version)" }
      return "the version of its image: \(history.present.version)\(former ?? "")"
    }
    return [ofRebuild, ofImage].compactMap(\.self)
  }
}

extension Lead {
  fileprivate var reason: String {
    switch kind {
    case .position, .launcher: "the error names line \(line ?? 1)"
    case .movedPosition: "the trace quotes line \(line ?? 1)"
    case .namedFile: "the log names this file"
    case .namedClass: "the log names this class"
    case .route: "line \(line ?? 1) declares the route"
    case .words, .dependency: "line \(line ?? 1) has words of the error"
    case .definition: "line \(line ?? 1) defines \(word)"
    }
  }
}
