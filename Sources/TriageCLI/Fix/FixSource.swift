import Diagnosis
import Docker
import Live
import Remedies
import Report

#if canImport(FoundationEssentials)
import FoundationEssentials
#else
import Foundation
#endif

/// One analysis, as `fix` needs it.
struct FixDiagnosis {
  /// With its secrets, for the files and the commands.
  var assessment: Assessment
  /// The same without secrets, for the screen.
  var shown: Assessment
  var redactor: Redactor
  /// The containers of a running stack; none for saved input.
  var containers: [ContainerInspection] = []
  var problems: [String] = []
  var checks: [ContainerCheck] = []

  var isBroken: Bool {
    assessment.verdict == .faulty || assessment.verdict == .unknown && assessment.isFaultSeen
  }

  /// The services that publish a TCP port and were seen without any listening socket.
  var notListening: Set<String> {
    let silent = Set(checks.filter { $0.listeners?.isEmpty == true }.map(\.container))
    return Set(
      containers.filter { container in
        silent.contains(container.name)
          && container.publishedPorts.contains { $0.containerPort.hasSuffix("/tcp") }
      }.map(\.service))
  }

  /// Takes remedies out of the automatic ones that would recreate a container with data in it.
  mutating func withholdWhatLosesData(_ site: ProjectSite) {
    for (index, remedy) in assessment.remedies.enumerated() {
      let recreated = remedy.steps.flatMap(\.operation.calls)
        .filter { $0.first == "up" && !$0.contains("--no-recreate") }.joined()
      let reasons = containers.filter { recreated.contains($0.service) }
        .compactMap(site.unsavedData)
      guard let reason = reasons.first else { continue }
      let warning = redactor.redact("\(reason). A new container would not have it.")
      assessment.remedies[index].isAutomatic = false
      shown.remedies[index].isAutomatic = false
      shown.remedies[index].danger = [warning, shown.remedies[index].danger].compactMap { $0 }
        .joined(separator: " ")
    }
  }
}

/// What `fix` analyses, as often as it needs to.
struct FixSource {
  private let input: AnalyzeInput
  /// What is read where the engine does not know the folder's project.
  private let fallback: [String]?
  private let knowledge: TriageKnowledge
  private let terminal: Terminal
  private let redacts: Bool
  private let allowsExec: Bool

  init(_ words: CommandWords, _ terminal: Terminal) throws(FixFailure) {
    self.terminal = terminal
    redacts = !words.has("--no-redact")
    allowsExec = words.has("--exec")
    do {
      knowledge = try TriageKnowledge(terminal.environment, adding: words.all("--patterns"))
    } catch {
      throw FixFailure(reason: error.message, status: .usage)
    }
    // With --apply, standard input is for the answer and no log.
    let paths = words.operands.isEmpty && words.has("--apply") ? ["."] : words.operands
    if paths.count == 1, FolderProject.isProject(paths[0]) {
      let folder = URL(filePath: paths[0]).absoluteURL.standardized.path(percentEncoded: false)
      input = .running(RunningStack(folder: folder, terminal.environment), composeFile: nil)
      fallback = words.has("--apply") ? nil : paths
      return
    }
    fallback = nil
    do {
      input = try AnalyzeInput.of(words.operands, terminal)
    } catch {
      throw FixFailure(reason: error.reason, status: .usage)
    }
  }

  func diagnose() throws(FixFailure) -> FixDiagnosis {
    switch input {
    case .paths(let paths): return try diagnose(paths, isRunning: false).get()
    case .running(var stack, _):
      stack.allowsExec = allowsExec
      var result: Result<FixDiagnosis, FixFailure> = .failure(FixFailure(reason: "no containers"))
      do {
        _ = try stack.withBundle(progress: { _ in }) { path, _ in
          result = diagnose([path], isRunning: true)
          return ("", "", 0)
        }
      } catch {
        guard let fallback else { throw FixFailure(reason: error.reason) }
        result = diagnose(fallback, isRunning: false)
      }
      return try result.get()
    }
  }

  private func diagnose(_ paths: [String], isRunning: Bool) -> Result<FixDiagnosis, FixFailure> {
    knowledge.analyze(paths, terminal: terminal).mapError {
      FixFailure(reason: $0.messages.joined(separator: "; "), status: $0.status)
    }.map { reading in
      let report = reading.outcome.report
      let inspect = reading.intake.files(.inspect).first.flatMap {
        try? ContainerInspection.list(json: $0.contents(limit: 32 << 20).bytes)
      }
      let containers = isRunning ? inspect ?? [] : []
      let checks = reading.intake.files(.checks).first.flatMap {
        try? ChecksFile(json: $0.contents(limit: 32 << 20).bytes)
      }
      var redactor = Redactor()
      redactor.keep(report.meaningfulNames)
      // The script is run on this machine, so the path of its folder has to stay whole.
      redactor.keepUsers(of: ProjectLabels(containers).folder + "/")
      reading.learn(into: &redactor)
      let shown = redacts ? report.redacted(by: &redactor) : report
      return FixDiagnosis(
        assessment: report.assessment, shown: shown.assessment, redactor: redactor,
        containers: containers, problems: reading.outcome.problems, checks: checks?.containers ?? []
      )
    }
  }
}
