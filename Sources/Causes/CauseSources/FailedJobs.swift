import StackModel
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

  func candidates(for incidents: [IncidentSymptoms]) -> [Candidate] {
    incidents.compactMap { stack.decisive[$0.root] }.compactMap { line in
      let code = stack.code(of: line)
      if let code, code.path.hasPrefix(Self.scriptFolder), code.path.hasSuffix(".sql") {
        return halfInitialised(code)
      }
      return job(line.service, line, code)
    }
  }

  private func halfInitialised(_ code: CodeLocation) -> Candidate {
    let (service, script) = (code.service, code.file ?? code.path)
    var cause = CauseScore(
      observed: "failure/database-not-prepared",
      "\(service) is half initialised: \(script.lastPathPart ?? script) failed at its first start",
      service: service, failureClass: .databaseNotPrepared)
    cause.facts = [
      "The image runs its scripts only on an empty volume, so neither this one nor those after it "
        + "will run again."
    ]
    var steps = [
      Remedy.Step("Correct \(code.location)")
    ]
    if stack.container(of: service)?.state.isRunning == false {
      steps.append(Remedy.Step("Start \(service)", command: stack.compose("start", service)))
    }
    // A container keeps a mounted file that an editor has replaced, so the host's is read.
    let scope = StepScope(stack: stack.known, services: [service], found: ["script": [code.path]])
    let run = "{sql} -1 -v ON_ERROR_STOP=1 -f "
    let command =
      code.file.flatMap(ShellWord.quoted).map { file in
        scope.command(run + "-").map { "\($0) < \(file)" }
      } ?? scope.command(run + "{found.script}")
    steps.append(Remedy.Step("Run it yourself, and any later script", command: command))
    let danger =
      "The statements before line \(code.line) have run. Leave them out, or rows may be added twice."
    var candidate = Candidate(.initScript, link: .named, cause)
    candidate.advise(steps, danger: code.line > 1 ? danger : nil)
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
    var cause = Candidate(
      .jobFailed,
      "\(name) failed\(place), and \(waiting.listed(max: 3)) "
        + (waiting.count == 1 ? "waits" : "wait") + " for it", link: code == nil ? .proof : .named,
      service: name,
      failureClass: line.failureClass)
    cause.quote(line.evidence)
    let isBuilt = stack.project?[service: name]?.build != nil
    let known = ([name] + waiting).map { stack.known[$0] ?? DeployedService($0) }
    let operations =
      (isBuilt ? [stack.known.operation(.recreate(.built), on: known[0])] : [])
      + known.dropFirst().map { stack.known.operation(.create, on: $0) }
    let again = Remedy.Step("Run \(name) again and start what waits for it", operations: operations)
    let correction = code.map { "Correct \($0.location)" } ?? "Remove the reason that \(name) gives"
    cause.advise([Remedy.Step(correction), again])
    return cause
  }
}
