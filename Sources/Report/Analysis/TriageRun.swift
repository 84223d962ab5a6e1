package import Basics
import ComposeFile
package import Diagnosis
package import Docker
import EvidenceFiles
package import Findings
package import Intake
package import Redaction
package import Remedies
package import ReportModel
import Rules
import Templates
import YAML
package import StackModel

/// One analysis from inputs to report: the whole data flow in one place.
package struct TriageRun {
  package let intake: EvidenceIntake
  private let knowledge: TriageKnowledge
  private let options: AnalysisOptions
  private let product: any ProductAnalyzer
  /// What was lost before this run, such as a part that cannot be read; one message each.
  package var earlierProblems: [String] = []
  /// Whether all remembered incidents are told, for a caller that applies a period afterwards.
  package var recallsOldIncidents: Bool = false

  package init(
    _ intake: EvidenceIntake, _ knowledge: TriageKnowledge,
    _ options: AnalysisOptions = AnalysisOptions(), product: any ProductAnalyzer
  ) {
    self.intake = intake
    self.knowledge = knowledge
    self.options = options
    self.product = product
  }

  /// The result of a run: the report, and messages for standard error.
  package struct Outcome {
    package var report: TriageReport
    /// Messages on missing, unreadable or damaged input, which may make the report incomplete.
    package var problems: [String]
    /// Informational messages that do not affect the result.
    package var notices: [String]
    /// The notes of the report on logs that were not read as they were written.
    package var readingNotes: [String] = []
    /// The score breakdown for `--explain`, as lines.
    package var explanation: [String] = []
    /// The error for an invalid or empty line selection.
    var error: AnalysisError?
    package var logs: [ServiceLog] = []
    package var activities: [String: Activity] = [:]
    /// What the history would keep of each container, not yet redacted.
    package var logsToKeep: [KeptLog] = []
    /// The secrets that the logs label, also in lines that the report does not quote.
    package var secrets: [LoggedSecrets.Secret] = []
    /// The resolved findings.
    package var ended = FindingSet()
    /// The `.logtriage` folders whose rules were used.
    package var projectFolders: [String] = []
    /// The causes whose remedies come from a sender's rules.
    package var sendersCauses: Set<String> = []
    /// Whether a sender's compose file asks to ignore something, which was not done.
    var hasUnheededIgnoreList: Bool = false
    /// The kinds of evidence that were there.
    package var kinds: Set<String> = []
    /// What the compose file sets; nil without one.
    package var composeSettings: [ComparedRun.Setting]?
    /// What the containers run with; nil without `docker inspect`.
    package var runningSettings: [ComparedRun.Setting]?
    /// The containers that `docker inspect` describes.
    package var containers: [ContainerInspection] = []
    package var planned: ComposeInvocation?
    /// The remedies of risks to data, which `fix` offers when nothing is broken.
    package var safeguards: [Remedy] = []
    @Indirect package var workspace: Workspace? = nil
    /// Whether the files are those of the folder in which a log was read.
    package var hasLocalFiles: Bool = false
    /// Plans the edits of other authors; nil where nothing is broken, or no settings are known.
    @Indirect package var proposalPlanner: ProposalPlanner?
    /// The results of their checks.
    package var checks: [ContainerCheck] = []
  }

  /// Reads the logs and diagnoses; if `parts` are given, they replace the logs of the intake.
  package func run(_ parts: [LogPart]? = nil) -> Outcome {
    var product = product
    var (evidence, folders) = EvidenceReader(intake).evidence(for: &product)
    var missing = MissingAnswers(in: evidence)
    // A file of no known kind is used once the analysis asks for it, as for a mounted one.
    var asked: Set<String> = []
    evidence.readFile = { [read = evidence.readFile] path in
      asked.insert(path)
      return read(path)
    }
    evidence.readLog = { [read = evidence.readLog] in
      $0 == "-" ? options.input.lastBytes.suffix($1) : read($0, $1)
    }
    let infos = evidence.paths.filter { $0.lastPathPart == "engine-info.json" }
    if infos.count == 1 { evidence.engineInfo = evidence.readFile(infos[0]).map(EngineInfo.init) }
    let inspections = evidence.engine.inspections.values
    var (pass, chosen) = logs(parts, inspections, evidence.project, folders)
    missing.markCutLogs(in: &pass, of: inspections)
    if chosen == nil {
      evidence.findUnreadLogs(intake, pass, missing)
      evidence.resumeOpenFaults(in: &pass, knowledge.logAnalyzer)
    }
    let novelty = options.baseline.map { LogNovelty(pass, against: $0) }
    evidence.selection = chosen?.selection(in: pass)
    evidence.isHistorySelected = recallsOldIncidents
    if let chosen { evidence.selectHistory(by: chosen) }
    if let until = evidence.selection?.until { evidence.dropWhatFollows(until) }
    evidence.notices += chosen?.notices ?? []
    var conclusion = TriageConclusion(
      knowledge, explained: options.explained, judgesStarts: options.judgesStarts)
    conclusion.heedsComposeFile = knowledge.heedsSender || !intake.hasSendersComposeFile
    var outcome = conclusion.outcome(of: evidence, pass, product: product, novelty: novelty)
    (outcome.containers, outcome.checks) = (inspections, evidence.engine.checks.values)
    outcome.planned = evidence.workspace?.planned
    outcome.workspace = evidence.workspace
    if let open = evidence.workspace?.unverifiedRepair, evidence.selection == nil {
      let observation = SanitizedText.line(String(open.prefix(Evidence.maxTextLength)))
      outcome.report.assessment.doubts.append(.unverifiedRepair(observation))
    }
    if let wayBack = evidence.workspace?.wayBack { outcome.report.add(wayBack) }
    outcome.hasLocalFiles = evidence.workspace?.isOfSavedLog == true
    // A period without lines is no mistake if an incident is remembered from it.
    outcome.error =
      evidence.history.isEmpty ? chosen?.error(pass) : chosen?.missingService(among: pass.services)
    outcome.problems += earlierProblems
    outcome.readingNotes = Array(pass.notes.prefix(3))
    outcome.report.notes +=
      missing.notes.prefix(4) + outcome.readingNotes.map { note in note + "." }
    // A fault that was found keeps its exit status.
    let isFound = outcome.report.assessment.isBroken
    let gaps = missing.problems + [chosen?.zoneProblem(pass)].compactMap(\.self)
    outcome.report.markIncomplete(by: outcome.problems.sorted() + gaps)
    if !isFound { outcome.problems += gaps + Self.unreadLogs(in: outcome.report.assessment) }
    for (index, input) in outcome.report.inputs.enumerated()
    where input.format == "other" && asked.contains(input.path) {
      (outcome.report.inputs[index].used, outcome.report.inputs[index].note) = (true, nil)
    }
    intake.noteSkippedText(in: &outcome.report.inputs)
    outcome.report.restoreLanguage(of: intake.files)
    if options.linesAround > 0 {
      SurroundingLines(files: intake.files, count: options.linesAround).add(to: &outcome.report)
    }
    return outcome
  }

  /// A message for each service whose state is unknown for want of its log.
  private static func unreadLogs(in assessment: Assessment) -> [String] {
    assessment.services.filter { $0.basis == .logUnread }.map { service in
      "the log of \(service.name) was not read; provide it, give the service a health check, "
        + "or accept this with --ignore container/log-unreadable"
    }
  }

  /// Reads every log, for a later `run`.
  func allLogs() -> [LogPart] { logReading().parts(of: LogSet.all(of: intake.files).sets) }

  private func logReading() -> LogReading {
    let progress = ReadingProgress(
      total: intake.logBytes, report: options.progress, isCancelled: options.isCancelled)
    return LogReading(
      index: knowledge.index, progress: progress, isMining: options.baseline != nil,
      threads: options.threads)
  }

  private func logs(
    _ parts: [LogPart]?, _ inspections: [ContainerInspection], _ project: ComposeProject?,
    _ folders: ProjectFolders
  ) -> (pass: LogPass, chosen: ChosenLogs?) {
    let index = knowledge.index
    var names = Self.names(inspections, project)
    names.projects = folders
    let all = LogSet.all(of: intake.files)
    var sets = all.sets
    names.services = ContainerServices.joined(
      names.services, logs: parts.map { $0.map(\.name) } ?? sets.map(\.name))
    if let pipe = intake.files.first(where: { file in !file.entry.isRereadable }),
      let owner = pipe.container
    {
      names.services[pipe.path] = owner
    }
    if let parts { return (LogPass(parts, index, names: names), nil) }
    LogZones.assign(to: &sets, inspections, project, names: names.services)
    let choice = LogChoice(sets.map(\.name), projects: folders) { names.services[$0] }
    let best = Set(choice.singles.map(\.log) + choice.combined)
    let selected = options.selection.map { selection in
      ChosenLogs(selection, sets.filter { best.contains($0.name) }, names: names.services)
    }
    let wanted = Set(
      choice.singles.filter { selected?.isWanted($0.service) ?? true }.map(\.log)
        + choice.combined)
    var reading = logReading()
    if let selected { reading.choice = { selected.records(of: $0) } }
    if selected == nil, options.baseline == nil { reading.streamed = intake.streamedLogs }
    let read = reading.parts(of: sets.filter { wanted.contains($0.name) })
    let unread = sets.filter { !wanted.contains($0.name) }.map { LogPart.unread($0, index) }
    let pass = LogPass(
      read + unread, index, names: names, doubled: all.doubled, selection: selected)
    return (pass, selected)
  }

  /// The names and images of services, from the compose file and inspect.
  static func names(
    _ inspections: [ContainerInspection], _ project: ComposeProject?
  ) -> LogPass.Names {
    var names = LogPass.Names(services: StackFacts.serviceNames(inspections, project))
    for service in project?.services ?? [] {
      if let image = service.image?.value { names.images.append((service.name, image)) }
    }
    names.images += inspections.map { ($0.service, $0.ownImage) }
    return names
  }
}
