import Docker
import Basics
import ComposeFile
import Diagnosis
import Findings
import Remedies

/// Words the failure of what runs once: a job that others wait for, or a database's init script.
struct FailedJobs: CauseSource {
  let stack: ObservedStack

  private static let scriptFolder = "/docker-entrypoint-initdb.d/"

  func candidates(for error: IncidentError) -> [Candidate] {
    guard let line = error.line, line.service == error.root else { return [] }
    let code = stack.code(of: line)
    if let code, code.path.hasPrefix(Self.scriptFolder), code.path.hasSuffix(".sql") {
      return [halfInitialised(code)]
    }
    return [job(line.service, line, code)].compactMap(\.self)
  }

  private func halfInitialised(_ code: CodeLocation) -> Candidate {
    let (service, script) = (code.service, code.file ?? code.path)
    var cause = FoundCause(
      observed: "failure/database-not-prepared",
      "\(service) is half initialised: \(script.lastPathPart ?? script) failed at its first start",
      service: service, failureClass: .databaseNotPrepared)
    cause.facts = [
      "The image runs its scripts only on an empty volume, so neither this one nor those after it "
        + "will run again."
    ]
    var candidate = Candidate(.initScript, link: .named, cause)
    let isDown = stack.container(of: service)?.state.isRunning == false
    candidate.advise(stack.advice.rerunInitScript(code, isServerDown: isDown))
    return candidate
  }

  private func job(_ name: String, _ line: DecisiveLine, _ code: CodeLocation?) -> Candidate? {
    let waiting = (stack.project?.services ?? []).filter { service in
      service.isActive
        && service.dependencies.contains { $0.service == name && $0.condition == .completed }
    }.map(\.name)
    guard !waiting.isEmpty, let state = stack.container(of: name)?.state, state.status == "exited",
      state.exitCode != 0
    else { return nil }
    let place = code.map { " at \($0.location)" } ?? ""
    var candidate = Candidate(
      .jobFailed,
      "\(name) failed\(place), and \(waiting.listed(max: 3)) "
        + (waiting.count == 1 ? "waits" : "wait") + " for it", link: .named,
      service: name,
      failureClass: line.failureClass)
    // An error such as a refused login is raised in a job that may be right.
    if code == nil || ![nil, .programBug, .databaseNotPrepared].contains(line.failureClass) {
      (candidate.ground, candidate.link) = (.jobExit, .restatement)
    }
    candidate.quote(line.evidence)
    let isBuilt = stack.project?[service: name]?.build != nil
    candidate.advise(
      stack.advice.rerun(job: name, failedAt: code, isBuilt: isBuilt, awaitedBy: waiting))
    return candidate
  }
}
