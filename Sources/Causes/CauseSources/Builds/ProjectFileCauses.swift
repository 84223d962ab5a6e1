import Basics
import Diagnosis
import Docker
import FileMismatches
import Findings
import Intake
import StackModel

/// Compares the error of a failing container with its Dockerfile, its context and its start command.
struct ProjectFileCauses: CauseSource {
  let stack: ObservedStack

  func candidates(for error: IncidentError) -> [Candidate] {
    guard !stack.clusterNodes.contains(error.root) else { return [] }
    return [ofLines(of: error) ?? ofListener(behind: error)].compactMap(\.self)
  }

  private func process(of service: String) -> FailingProcess {
    var process = FailingProcess(containerOf: service, in: stack.model)
    process.dependencies = stack.dependencies(of: service)
    return process
  }

  private func ofLines(of error: IncidentError) -> Candidate? {
    let service = error.service
    let process = process(of: service)
    let refusal = EngineRefusal(of: service, in: stack.model)
    // `MissingDependencies` tells a missing package from a missing module of the project.
    let lines = stack.lines(of: error).filter { line in
      StatedError(line)?.kind != .pythonModule
    }
    return lines.firstResult { line in
      (process.mismatch(for: line) ?? refusal?.mismatch(for: line)).map { mismatch in
        stack.candidate(of: sharing(mismatch, at: line, of: error), in: service, quoting: line)
      }
    }
  }

  /// The mismatch with the edits for the other services that log the same error.
  private func sharing(_ mismatch: FileMismatch, at line: Evidence, of error: IncidentError)
    -> FileMismatch
  {
    guard mismatch.correction?.files.isEmpty == false else { return mismatch }
    var shared = mismatch
    for service in error.line.map(stack.services(sharing:)) ?? [] {
      guard let other = process(of: service).mismatch(for: line)?.correction, !other.files.isEmpty,
        other.caution == mismatch.correction?.caution
      else { continue }
      shared.correction?.include(other, of: service, readFile: stack.evidence.readFile)
    }
    return shared
  }

  private func ofListener(behind error: IncidentError) -> Candidate? {
    let server = error.suspect ?? error.root
    guard error.failureClass == .listensElsewhere, stack.model.isSeenOnlyOnLoopback(server) else {
      return nil
    }
    return process(of: server).loopbackListener.map { mismatch in
      stack.candidate(of: mismatch, in: server, quoting: nil)
    }
  }
}

extension ObservedStack {
  /// The lines of an error, after the engine's message if it is the first of its incident.
  func lines(of error: IncidentError) -> [Evidence] {
    let message = error.isFirst ? container(of: error.root)?.state.error ?? "" : ""
    let ofEngine =
      message.isEmpty ? [] : [Evidence(source: evidence.engine.inspections.source, text: message)]
    return ofEngine + (error.line.map { line in [line.evidence] + line.also } ?? [])
  }

  func dependencies(of service: String) -> [FailingProcess.Dependency] {
    evidence.dependencies(of: service, in: model)
  }

  func candidate(of mismatch: FileMismatch, in service: String, quoting line: Evidence?)
    -> Candidate
  {
    let id = mismatch.kind.rawValue
    var candidate = Candidate(
      mismatch.correction == nil ? .projectLine : .projectFiles, link: .named, id,
      mismatch.sentence, service: service,
      confidence: mismatch.isCertain ? .confirmed : .likely,
      failureClass: mismatch.kind.failureClass)
    candidate.cause.places = [mismatch.place].compactMap(\.self)
    candidate.hasGeneralAdvice = mismatch.hasGeneralStep
    candidate.repair = mismatch.correction.map { correction in
      .corrected(correction, service: service)
    }
    candidate.quote(line)
    return candidate
  }
}
