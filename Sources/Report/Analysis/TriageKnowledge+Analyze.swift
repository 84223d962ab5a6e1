import Basics
import Findings
package import Intake
import ReportModel
import Diagnosis
import EvidenceFiles
import LogStream
import Rules

extension TriageKnowledge {
  /// Analyses the files, folders and bundles at some paths; `-` is standard input.
  package func analyze(_ paths: [String], _ options: AnalysisOptions, product: any ProductAnalyzer)
    throws(AnalysisError) -> BundleReading
  {
    try analyze(paths.map(EvidenceSource.path), options, product: product)
  }

  /// Analyses saved or collected evidence.
  package func analyze(
    _ sources: [EvidenceSource], _ options: AnalysisOptions, product: any ProductAnalyzer
  ) throws(AnalysisError) -> BundleReading {
    let paths = sources.filter { source in !source.isDoubtful }.map(\.name)
    var input = EvidenceEntry(path: "-", pipe: options.input)
    // Both ends of the log, and lines of it once more, are read beside the analysis.
    if paths.contains("-"), options.selection?.hasTimes == true || options.linesAround > 0 {
      do throws(LogStreamError) {
        let folder = options.temporaryFolder
        input = try EvidenceEntry(rereading: "-", folder: folder, input: options.input)
      } catch {
        throw .noEvidence(["standard input cannot be kept: \(error.reason)"])
      }
    }
    var intake = EvidenceIntake(sources, input: input, options)
    guard intake.hasEvidence else {
      let list = paths.joined(separator: ", ")
      throw .noEvidence(
        intake.problems.isEmpty
          ? ["\(list): nothing in it is a log, a compose file or a saved answer"] : intake.problems)
    }
    var parts: [LogPart]?
    var formerTexts: [String] = []
    if let findProject = options.projectOfPipe {
      // The end of a log tells its project, and a long pipe can be read only once.
      if !intake.files.allSatisfy(\.entry.isRereadable) {
        parts = TriageRun(intake, self, options, product: product).allLogs()
      }
      if let project = findProject(intake, options.input.lastLines) {
        intake.add(project: project)
        formerTexts = project.formerTexts
      }
    }
    var (outcome, index) = self.outcome(of: intake, parts, options, product: product)
    outcome.noteInterruption(at: options.input.pace)
    let logs = intake.files.filter { file in file.kind.isLog }
    if logs.count == 1, logs[0].kind == .log, logs[0].container == nil,
      outcome.composeSettings == nil, outcome.containers.isEmpty,
      let name = logs[0].path.lastPathPart, name != "-", paths.map(\.lastPathPart).contains(name)
    {
      outcome.report.singleLogFile = name
    }
    if options.isCancelled() { throw .cancelled }
    if let error = outcome.error { throw error }
    var reading = BundleReading(intake: intake, outcome: outcome)
    reading.index = index
    reading.formerTexts = formerTexts
    if intake.files.contains(where: { $0.kind.isLog && !$0.entry.isRereadable }) {
      reading.pipedTail = options.input.lastLines
    }
    reading.searchProject()
    reading.findInstructions()
    for case .collected(let stack) in sources {
      reading.formerTexts += stack.formerTexts
      reading.formerSecrets = stack.formerSecrets ?? reading.formerSecrets
      // A part of the logs does not show that a state is good.
      guard options.selection == nil, outcome.problems.isEmpty else { continue }
      let assessment = outcome.report.assessment
      let working = assessment.services.filter {
        [.healthy, .recovered, .completed].contains($0.state)
      }
      let failing = assessment.services.filter { $0.state == .failing }.map(\.name)
      reading.outcome.notices +=
        stack.remember?(working.map(\.name), failing, assessment.isWorking) ?? []
    }
    return reading
  }

  /// Runs the analysis, and again with what a sender has added; returns the rules that count.
  private func outcome(
    of intake: EvidenceIntake, _ parts: [LogPart]?, _ options: AnalysisOptions,
    product: any ProductAnalyzer
  ) -> (TriageRun.Outcome, RuleIndex) {
    let plain = TriageRun(intake, self, options, product: product).run(parts)
    guard !sendersFolders.isEmpty || plain.hasUnheededIgnoreList, plain.error == nil else {
      return (plain, index)
    }
    let sender = SendersRules(folders: sendersFolders, plain: plain)
    guard intake.files.allSatisfy(\.entry.isRereadable) else {
      return (sender.refused(because: "they cannot be checked against a pipe"), index)
    }
    let knowledge = includingSender
    var taught = TriageRun(intake, knowledge, options, product: product).run()
    guard !sender.clearsFault(in: taught) else {
      return (sender.refused(because: "they would hide a fault or improve the verdict"), index)
    }
    taught.notices += knowledge.problems.filter { problem in !problems.contains(problem) }
    return (sender.attributed(taught), knowledge.index)
  }
}

extension TriageRun.Outcome {
  /// An interruption is the usual end of a followed log; of any other, it loses the rest.
  fileprivate mutating func noteInterruption(at pace: PipeSource.Pace) {
    guard pace.wasInterrupted else { return }
    guard !pace.isCaughtUp else {
      return report.notes.append(
        "Reading was interrupted; the report covers the lines read until then.")
    }
    let problem = EvidenceIntake.damaged("standard input", "interrupted before its end")
    problems.append(problem)
    report.markIncomplete(by: [problem])
  }
}

extension EvidenceIntake {
  /// Lists the sources, and the env files beside a bundle if the options allow that.
  fileprivate init(_ sources: [EvidenceSource], input: EvidenceEntry?, _ options: AnalysisOptions) {
    self.init(sources, input: input, temporaryFolder: options.temporaryFolder)
    guard options.looksBesideBundle, sources.count == 1, case .path(let bundle) = sources[0],
      bundle != "-", !files.contains(where: \.entry.isPipe)
    else { return }
    let added = NeighbouringEnvironmentFiles.paths(beside: bundle, in: self)
    guard !added.isEmpty else { return }
    self = EvidenceIntake(
      sources + added.map(EvidenceSource.path), temporaryFolder: options.temporaryFolder)
  }

  var logBytes: Int { files(.log).reduce(0) { $0 + $1.entry.size } }
}
