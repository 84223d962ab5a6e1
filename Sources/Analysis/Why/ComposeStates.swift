import Basics
import ComposeFile
import Diagnosis
import Docker
import Findings
import ReportModel

/// Finds the causes and risks in the states between a project's files and its containers.
struct ComposeStates {
  let stack: ObservedStack
  let inputs: [TriageReport.Input]

  func explain(_ explained: inout ExplainedStack) {
    explainByOutput(&explained)
    if explainByRefusal(&explained) { return }
    FailedJobs(stack: stack).explain(&explained)
    TakenPort(stack: stack).explain(&explained)
    guard let project = stack.project else { return }
    AbsentPeer(stack: stack, project: project).explain(&explained)
    for service in project.services.prefix(256) {
      PendingEdits(of: service, in: project, stack)?.explain(&explained)
    }
    guard let workspace = stack.workspace else { return }
    explainByMissing(
      StartObstacles(stack: stack, project: project, workspace: workspace), &explained)
    let named = explained.diagnosis.causes.map(\.title).joined(separator: " ")
    for orphan in TakenPort(stack: stack).orphans where !named.contains(orphan.name) {
      explained.note(
        .orphan, of: orphan.service,
        "\(orphan.name) still runs, although the compose file no longer has \(orphan.service).",
        command: ShellWord.quoted(orphan.name).map { "docker stop \($0)" }, stack.ignored)
    }
  }

  /// Returns whether compose refuses the files, which then say nothing about the containers.
  private func explainByRefusal(_ explained: inout ExplainedStack) -> Bool {
    // Beside saved logs, or in a paste, a compose file may be an excerpt.
    let isFileAlone = inputs.filter(\.used).allSatisfy { input in
      ["compose-file", "env-file"].contains(input.format) && !input.path.contains("#")
    }
    guard stack.workspace != nil || isFileAlone,
      let cause = RefusedFiles(stack: stack, findings: explained.findings).cause
    else { return false }
    if stack.evidence.engine.inspections.isEmpty {
      explained.lead(with: cause, stack.ignored)
    } else {
      let reason = cause.finding.samples.first.map { "\($0.location): \(cause.finding.title)" }
      explained.note(
        .fileRefused, of: nil,
        "Compose refuses the files, so no edit takes effect: \(reason ?? cause.cause.facts.joined())",
        command: nil, stack.ignored)
    }
    return true
  }

  private func explainByMissing(_ obstacles: StartObstacles, _ explained: inout ExplainedStack) {
    let workspace = obstacles.workspace
    if let service = workspace.namedService.flatMap({ obstacles.project[service: $0] }),
      stack.container(of: service.name) == nil, !service.isActive || obstacles.all.isEmpty
    {
      var cause = obstacles.notStarted(service)
      cause.remedy?.obstacles += [obstacles.namesake].compactMap { $0 }
      return explained.lead(with: cause, stack.ignored)
    }
    guard workspace.isWhole else { return }
    guard workspace.plan != nil || workspace.namedService != nil else {
      // People start only a part of a file, so a service without a container is no fault by itself.
      for cause in obstacles.all {
        let state = ComposeState(rawValue: cause.cause.id) ?? .notStarted
        explained.note(
          state, of: cause.cause.service, cause.cause.title + ".", command: nil, stack.ignored)
      }
      return
    }
    let causes = obstacles.all
    for var cause in (causes.isEmpty ? [obstacles.notStarted] : causes).reversed() {
      cause.remedy?.obstacles += [obstacles.namesake].compactMap { $0 }
      explained.lead(with: cause, stack.ignored) {
        ComposeState(rawValue: $0.id) == nil && $0.supporting != [$0.id]
      }
    }
  }

  /// Adds the causes that compose's own output states, while no container shows a later state.
  private func explainByOutput(_ explained: inout ExplainedStack) {
    guard stack.evidence.engine.inspections.isEmpty else { return }
    let build = stack.evidence.composeOutput.lazy.compactMap {
      FailedBuild($0.bytes, source: $0.path)
    }
    let stated = stack.evidence.engine.messages
    // One message alone is read as a log.
    let lines =
      stated.values.map { Evidence(source: stated.source, line: $0.line, text: $0.text) }
      + explained.decisive.filter { $0.failureClass == .engine }.map(\.evidence)
    let failure = lines.lazy.compactMap(Self.cause)
    guard var cause = build.first?.cause(decisive: explained.decisive.first) ?? failure.first else {
      return
    }
    cause.cause.incident = explained.diagnosis.incidents.first?.root
    // A rule for the line itself knows more than that the step failed.
    guard
      explained.diagnosis.acceptedCauses(of: cause.cause.incident).allSatisfy({
        $0.group == .failureClass || $0.failureClass == .startCommandBroken
          || cause.cause.id == ComposeState.buildFailed.rawValue
      })
    else { return }
    explained.lead(with: cause, stack.ignored) {
      $0.group == .failureClass || $0.failureClass == .startCommandBroken
    }
  }

  private static func cause(of line: Evidence) -> ObservedCause? {
    let words = line.text.split(separator: " ").map { String($0.trimming { "\",:'".contains($0) }) }
    func word(after marks: String...) -> String? {
      zip(words, words.dropFirst()).first { marks.contains($0.0.lowercased()) }?.1
    }
    var cause: ObservedCause
    switch StartFailure(line.text) {
    case .networkMissing where line.text.contains("external"):
      guard let name = word(after: "network") else { return nil }
      cause = StartObstacles.external(name, isNetwork: true, then: nil)
    case .volumeMissing:
      guard let name = word(after: "volume") else { return nil }
      cause = StartObstacles.external(name, isNetwork: false, then: nil)
    case .imageMissing:
      guard let name = word(after: "for", "reference") ?? words.last else { return nil }
      cause = ObservedCause(
        .imageMissing, "The image \(name) cannot be pulled", failureClass: .engine)
      cause.advise([
        Remedy.Step(
          "Correct its name and tag under image. If it is private, run docker login; if it is your "
            + "own, build it first")
      ])
    default: return nil
    }
    (cause.finding.kind, cause.finding.samples) = (.log, [line])
    return cause
  }
}
