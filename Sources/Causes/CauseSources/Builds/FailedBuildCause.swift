import Basics
import ComposeFile
import Diagnosis
import Docker
import FileMismatches
import Findings
import Intake
import Rules
import StackModel

/// Proposes the failure of a build: the one that an output shows, or one that the files prove.
struct FailedBuildCause: CauseSource {
  let stack: ObservedStack

  func candidates(besideIncidentsOf roots: [String]) -> [Candidate] {
    // In a saved stack, the containers may be newer than the output.
    let hasContainers = !stack.evidence.engine.inspections.isEmpty
    let isRemembered =
      stack.evidence.failedBuild?.lines.last?.source.lastPathPart == Evidence.rememberedBuild
    let isCurrent = !hasContainers || isRemembered || stack.workspace?.isLive == true
    guard let failure = stack.evidence.failedBuild, isCurrent else { return risks }
    var candidate = candidate(of: failure)
    candidate.ground = .failedBuild
    // An earlier build says nothing about the containers of the other services.
    candidate.cause.incident = roots.first { root in
      !isRemembered || stack.container(of: root) == nil
    }
    return [candidate]
  }

  private func candidate(of failure: FailedBuild) -> Candidate {
    let diagnosis = BuildDiagnosis(failure, in: stack.model, dependencies: stack.dependencies)
    let name = diagnosis.service.flatMap(stack.model.service(named:))?.name ?? failure.service
    let known = diagnosis.correction == nil ? rule(for: failure, diagnosis) : nil
    let errorLine = known?.line ?? diagnosis.error
    let error = (errorLine?.text ?? "").trimmingPrefix("failed to compute cache key: ")
    // Before the missing path of a COPY stands only the builder's id of the context.
    let message =
      error.hasPrefix("failed to calculate checksum")
      ? error.drop { character in character != "\"" } : error
    // The program that a step lacks is not the container's start command.
    let failureClass =
      known?.advice.rule.failureClass
      ?? stack.decisive.values.first { line in
        line.evidence.location == diagnosis.error?.location
      }?.failureClass
    var candidate = Candidate(
      .buildFailed, "\(name ?? "The image") cannot be built: \(message.shortenedForHeadline)",
      link: .observed,
      failureClass: failureClass == .startCommandBroken ? .moduleMissing : failureClass)
    candidate.quote(errorLine)
    candidate.cause.places = diagnosis.places
    if let mismatch = diagnosis.mismatch {
      candidate.cause.facts = [mismatch.sentence + "."]
    } else if diagnosis.places.isEmpty, !failure.instruction.isEmpty {
      candidate.cause.facts = [
        "Build step \(failure.position) failed: \(failure.instruction.shortenedForHeadline)"
      ]
    }
    candidate.rule = known.flatMap { known in RuleAdvice(known.advice.after(failure.instruction)) }
    candidate.hasGeneralAdvice = known?.advice.isCatchAll == true
    if diagnosis.mismatch == nil, let meaning = known?.advice.rule.explanation {
      candidate.cause.facts.append(meaning)
    }
    let byHand = candidate.rule?.fix == nil ? nil : FileCorrection("Correct the failed step")
    candidate.repair = Self.repair(diagnosis.correction ?? byHand, of: diagnosis.service)
    if let service = diagnosis.service {
      UpdatedPackages(stack: stack).explain(&candidate, ofBuildOf: service)
    }
    return candidate
  }

  /// The most specific rule for the step's error, or else for another of its last lines.
  private func rule(for failure: FailedBuild, _ diagnosis: BuildDiagnosis)
    -> (line: Evidence, advice: AdvisingRule)?
  {
    guard let error = diagnosis.error else { return nil }
    let own = rule(for: error, of: failure)
    if let own, !own.isCatchAll { return (error, own) }
    if let rule = diagnosis.statedError?.advice { return (error, AdvisingRule(catchAll: rule)) }
    for line in failure.lastLines {
      if let other = rule(for: line, of: failure), !other.isCatchAll { return (line, other) }
    }
    return own.map { advice in (error, advice) }
  }

  private func rule(for line: Evidence, of failure: FailedBuild) -> AdvisingRule? {
    guard line == failure.ending else {
      return stack.rules?.advisingRule(for: line.text, writer: .program(products: []))
    }
    let forms = ["", "failed to solve: ", "ERROR: failed to solve: "].map { lead in lead + line.text
    }
    return forms.compactMap { text in stack.rules?.advisingRule(for: text, writer: .tool) }
      .max(by: AdvisingRule.isLessSpecific)
  }

  /// The cause for a service without an image, whose files cannot be built.
  func proven(for service: String) -> Candidate? {
    guard let mismatch = ProvenMismatches(of: service, in: stack.model).ofBuild else { return nil }
    var candidate = Candidate(
      .buildFailed, "\(service) cannot be built: \(mismatch.statement)", service: service)
    candidate.cause.places = [mismatch.place].compactMap(\.self)
    candidate.repair = Self.repair(mismatch.correction, of: service)
    return candidate
  }

  /// A container keeps its old image while its build fails.
  private var risks: [Candidate] {
    stack.findings.all("compose/build-must-fail").compactMap { finding in
      guard let service = finding.service, finding.severity == .error,
        stack.container(of: service) != nil,
        let place = finding.samples.first?.location
      else { return nil }
      return Candidate(
        risk: .buildFailed, of: service,
        "\(service) cannot be rebuilt. \(finding.title) (\(place)).")
    }
  }

  private static func repair(_ correction: FileCorrection?, of service: String?) -> Repair? {
    guard var correction else { return nil }
    correction.breaksBuild = true
    return .corrected(correction, service: service)
  }
}
