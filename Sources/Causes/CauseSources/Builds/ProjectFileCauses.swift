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

  func candidates(for incidents: [IncidentSymptoms]) -> [Candidate] {
    incidents.filter { incident in !stack.clusterNodes.contains(incident.root) }.compactMap {
      incident in
      var candidate =
        ofError(of: incident.root) ?? ofListener(in: incident)
      candidate?.cause.incident = incident.root
      return candidate
    }
  }

  private func process(of service: String) -> FailingProcess {
    var process = FailingProcess(containerOf: service, in: stack.model)
    process.dependencies = stack.dependencies(of: service)
    return process
  }

  private func ofError(of service: String) -> Candidate? {
    let process = process(of: service)
    let refusal = EngineRefusal(of: service, in: stack.model)
    // `MissingDependencies` tells a missing package from a missing module of the project.
    let lines = stack.errorLines(of: service).filter { line in
      StatedError(line)?.kind != .pythonModule
    }
    return lines.firstResult { line in
      (process.mismatch(for: line) ?? refusal?.mismatch(for: line)).map { mismatch in
        stack.candidate(of: mismatch, in: service, quoting: line)
      }
    }
  }

  private func ofListener(in incident: IncidentSymptoms) -> Candidate? {
    let servers =
      incident.services.count > 1
      ? incident.services.subtracting([incident.root]) : incident.services
    guard incident.classes.first == .listensElsewhere, servers.count == 1,
      let server = servers.first,
      stack.model.isSeenOnlyOnLoopback(server)
    else { return nil }
    return process(of: server).loopbackListener.map { mismatch in
      stack.candidate(of: mismatch, in: server, quoting: nil)
    }
  }
}

extension ObservedStack {
  /// The engine's error and the decisive line; other lines only if that one leaves the reason open.
  func errorLines(of service: String) -> [Evidence] {
    let engineError = container(of: service)?.state.error ?? ""
    let ofEngine =
      engineError.isEmpty
      ? [] : [Evidence(source: evidence.engine.inspections.source, text: engineError)]
    guard let line = decisive[service] else { return ofEngine }
    return ofEngine + [line.evidence] + (line.failureClass?.mayLieInSource ?? true ? line.also : [])
  }

  func dependencies(of service: String) -> [FailingProcess.Dependency] {
    evidence.dependencies(of: service, in: model)
  }

  func candidate(of mismatch: FileMismatch, in service: String, quoting line: Evidence?)
    -> Candidate
  {
    let id = mismatch.kind.rawValue
    var candidate = Candidate(
      .projectFiles, link: .named, id, mismatch.sentence, service: service,
      confidence: mismatch.isCertain ? .confirmed : .likely,
      failureClass: mismatch.kind.failureClass)
    candidate.cause.places = [mismatch.place].compactMap(\.self)
    candidate.repair = mismatch.correction.map { correction in
      .corrected(correction, service: service)
    }
    candidate.quote(line)
    // A rule of the same id has counted that line already.
    if findings.finding(id, about: .service(service)) != nil { candidate.finding = nil }
    return candidate
  }
}
