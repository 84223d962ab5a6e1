import Basics
import ComposeFile
import Diagnosis
import Docker
import Findings
import Intake
import Remedies
import Rules
import StackModel

/// Explains an unhealthy service that logs no error by the output of its health check.
struct FailedHealthChecks: CauseSource {
  let stack: ObservedStack

  private static let maxLines: Int = 40

  func candidates(for error: IncidentError) -> [Candidate] {
    let name = error.root
    // The cause files know a missing program, a closed port and an HTTP status.
    let isKnown = stack.findings.all.contains { finding in
      finding.service == name && finding.id.hasPrefix("container/healthcheck-")
    }
    guard error.isFirst, error.failureClass == nil, !isKnown, !stack.clusterNodes.contains(name),
      error.line?.evidence.errorKey?.isWarning != false,
      let state = stack.container(of: name)?.state, state.isRunning,
      state.health?.status == "unhealthy",
      let probe = state.health?.probes.last(where: { probe in probe.exitCode != 0 })
    else { return [] }
    let lines = probe.output.split(whereSeparator: \.isNewline).map(\.trimmingBlanks).filter {
      line in !line.isEmpty
    }
    let products = Set([stack.known[name]?.product].compactMap(\.self))
    let known = lines.suffix(Self.maxLines).reversed().firstResult { line in
      stack.rules?.advisingRule(for: line, writer: .program(products: products)).map { advice in
        (line: line, advice: advice)
      }
    }
    guard let text = known?.line ?? lines.last else { return [] }
    let output = Evidence(
      source: stack.evidence.engine.inspections.source, time: probe.end, text: text)
    var candidate = Candidate(
      .checkFails, "The health check fails: \(output.text.prefix(120))", link: .observed,
      service: name)
    candidate.finding?.kind = .container
    candidate.finding?.samples = [output]
    candidate.cause.facts = [known?.advice.rule.explanation].compactMap(\.self)
    let test = stack.model.service(named: name)?.node[path: ["healthcheck", "test"]]?.origin
    if let test {
      candidate.cause.places = [
        Place(
          file: test.file, line: test.line, text: stack.line(at: test).text, marked: "", note: "",
          isWrong: false)
      ]
    }
    let check = "the health check" + (test.map { origin in " at \(origin)" } ?? "")
    // The advice for a refused login is written for an application's settings.
    let isLoginFailure = known?.advice.rule.failureClass == .wrongCredentials
    var correction = FileCorrection(
      isLoginFailure
        ? "Give \(check) the login that \(name) requires"
        : "Correct what that output names, in \(name) or in \(check)")
    correction.needsBuild = false
    candidate.repair = .corrected(correction, service: name)
    if !isLoginFailure { candidate.rule = known.flatMap { known in RuleAdvice(known.advice) } }
    return [candidate]
  }
}
