import Basics
import Diagnosis
import Docker
import Findings
import Health
import Intake
import Rules
import StackModel

/// Proposes an error of Docker or Compose itself: in a command's output, or stored with a container.
struct FailedCommand: CauseSource {
  let stack: ObservedStack

  private static let findingID = "docker/command-failed"

  func candidates(besideIncidentsOf roots: [String]) -> [Candidate] {
    roots.compactMap(ofRefusedStart) + [ofOutput(among: roots)].compactMap(\.self)
  }

  private func ofRefusedStart(of service: String) -> Candidate? {
    guard let state = stack.container(of: service)?.state, !state.isRunning, !state.error.isEmpty,
      let advice = rule(for: state.error)
        ?? rule(for: "Error response from daemon: " + state.error),
      let title = advice.rule.completeTitle, !advice.isCatchAll
    else { return nil }
    var candidate = Self.candidate(title, advice, service: service)
    candidate.cause.supporting = [StartFailure(state.error).id]
    candidate.finding = nil
    return candidate
  }

  private func ofOutput(among roots: [String]) -> Candidate? {
    let output = CommandOutput(stack: stack).lines
    let lines = output.filter { line in
      !isExplainedByLog(line, roots: roots) && !followsFromOtherService(line, among: output)
    }
    let known = lines.compactMap { line in
      rule(for: line.text, writer: line.writer).map { advice in (line: line, advice: advice) }
    }
    let best = known.max { one, other in AdvisingRule.isLessSpecific(one.advice, other.advice) }
    let unknown = lines.last { line in EngineMessage.reasonOfClient(in: line.text) != nil }
    guard let line = best?.line ?? unknown else { return nil }
    var candidate = Self.candidate(Self.headline(of: line.evidence, best?.advice), best?.advice)
    candidate.quote(line.evidence)
    candidate.cause.isComposeState = true
    let isAboutService =
      line.owner != ServiceTimeline.composeName && !line.isInOwnersLog
      && stack.known[line.owner]?.isNamed != false
    if isAboutService, !candidate.cause.title.contains(line.owner) {
      candidate.cause.facts = ["The error is about \(line.owner)."]
    }
    let root = roots.first { root in root == line.owner } ?? roots.first { root in !hasLog(root) }
    candidate.cause.incident = root
    if let decisive = root.flatMap({ root in stack.decisive[root] }) {
      (candidate.cause.objects, candidate.cause.places) = (decisive.objects, decisive.places)
      if best == nil { candidate.cause.failureClass = decisive.failureClass ?? .engine }
    }
    return candidate
  }

  private func rule(for text: String, writer: AdvisingRule.Writer = .tool) -> AdvisingRule? {
    stack.rules?.advisingRule(for: text, writer: writer)
  }

  /// Compose only says that a dependency has failed; the errors of that service say why.
  private func isExplainedByLog(_ line: CommandOutput.Line, roots: [String]) -> Bool {
    StartFailure.ofDependencies.contains(StartFailure(line.text))
      && roots.contains { root in hasLog(root) && givesReason(root) }
  }

  /// A warning explains no failure, unless a rule knows it as one.
  private func givesReason(_ service: String) -> Bool {
    let hasError = stack.activities[service]?.errors.all.contains { group in !group.key.isWarning }
    return stack.decisive[service]?.failureClass != nil
      || hasError == true && stack.errors[service]?.isEmpty == false
  }

  /// Docker cannot start a container while a service that it needs for that, such as a log collector, fails.
  private func followsFromOtherService(_ line: CommandOutput.Line, among all: [CommandOutput.Line])
    -> Bool
  {
    stack.incidents.contains { incident in
      let isRootRefused = all.contains { other in
        other.owner == incident.root && other.source == line.source
      }
      return incident.affected.contains(line.owner) && !isRootRefused
        && stack.activities[incident.root] != nil
    }
  }

  private func hasLog(_ service: String) -> Bool {
    stack.activities[service] != nil && stack.known[service]?.isNamed == true
  }

  private static func candidate(_ title: String, _ advice: AdvisingRule?, service: String? = nil)
    -> Candidate
  {
    let failureClass = advice?.rule.failureClass ?? .engine
    var candidate = Candidate(
      .failedCommand, link: .known, findingID, title, service: service, failureClass: failureClass)
    candidate.provesFault = true
    candidate.cause.id = FailureID.of(failureClass)
    candidate.cause.explanation = advice?.rule.explanation ?? ""
    candidate.rule = advice.flatMap(RuleAdvice.init)
    return candidate
  }

  /// Names the tool, unless the title of the rule does.
  private static func headline(of line: Evidence, _ advice: AdvisingRule?) -> String {
    let tool =
      switch advice?.rule.reporter {
      case .compose: "Compose"
      case .build: "The build"
      case .docker, nil: "Docker"
      }
    guard let title = advice?.rule.completeTitle else {
      let reason = EngineMessage.reasonOfClient(in: line.text) ?? line.text
      let end = reason.withoutOuterErrors(fitting: String.maxHeadlineCharacters)
      return "\(tool) failed: \(end.shortenedForHeadline)"
    }
    return ["Docker ", "Podman ", "Compose ", tool].contains(where: title.contains)
      ? title : "\(tool) failed: \(title)"
  }
}

extension RuleAdvice {
  init?(_ advice: AdvisingRule) {
    self.init(values: advice.values, meaning: advice.rule.explanation ?? "")
  }
}

extension StringProtocol {
  /// About three lines of a terminal; the quote has the rest.
  fileprivate static var maxHeadlineCharacters: Int { 180 }

  /// A long chain of errors without its first links, which only say what was tried.
  func withoutOuterErrors(fitting limit: Int) -> Substring {
    var rest = Substring(self)
    while rest.count > limit, let colon = rest.firstRange(of: ": "),
      ["failed", "unable", "ERROR", "Error response", "Cannot start", "docker"].contains(where: {
        word in rest[..<colon.lowerBound].contains(word)
      })
    {
      rest = rest[colon.upperBound...]
    }
    return rest
  }

  /// Cuts between words, so that no part of a secret is left that redaction would miss.
  var shortenedForHeadline: String {
    let words = String(self).split(separator: " ", omittingEmptySubsequences: false)
    var length = 0
    let kept = words.prefix { word in
      length += word.count + 1
      return length <= Self.maxHeadlineCharacters
    }
    return kept.joined(separator: " ") + (kept.count < words.count ? " …" : "")
  }
}
