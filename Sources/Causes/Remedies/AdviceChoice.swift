import BuiltInPatterns
import Diagnosis
import Findings
import Health
import StackModel

/// The one place that chooses the advice for a cause, whether a log, a build or a command shows it.
struct AdviceChoice {
  /// What is to be printed for the cause.
  enum Outcome {
    case remedy(RemedyPlanner.Result)
    /// Any fix would be a guess; the check decides between the causes, if one can be written.
    case undecided(NextCheck?)

    var remedy: Remedy? { if case .remedy(let result) = self { result.remedy } else { nil } }
  }

  let cause: DiagnosedCause
  let base: EvidenceBase
  /// The ids of the causes in which the rules of a project's own folder have a part.
  let untrusted: Set<String>

  /// Chooses the most specific advice that no evidence contradicts.
  ///
  /// The order is: an edit or an instruction for this stack, the rule for the message, a check, the
  /// advice in the message itself, and the remedy of the cause or its class.
  ///
  /// - Parameters:
  ///   - own: The remedy of the cause, whose warning about data stays with any other fix.
  ///   - comparison: What the stack shows about the error.
  ///   - edited: Turns advice into an edit of the project's files, where an editor can.
  /// - Returns: The advice to print.
  func chosen(
    over own: Remedy?, comparison: StackComparison? = nil,
    edited: (Remedy) -> RemedyPlanner.Result = { remedy in RemedyPlanner.Result(remedy: remedy) }
  ) -> Outcome {
    let outcome = mostSpecific(over: own, comparison: comparison, edited: edited)
    guard case .remedy(var result) = outcome, result.remedy.beginsWithProse,
      cause.score.failureClass == .settingMissing
    else { return outcome }
    let found = scope.found
    let names = found["variable", default: []] + found["setting", default: []]
    names.lazy.compactMap(ExemptingVariable.init).first?.addDanger(to: &result.remedy)
    return .remedy(result)
  }

  private func mostSpecific(
    over own: Remedy?, comparison: StackComparison?, edited: (Remedy) -> RemedyPlanner.Result
  ) -> Outcome {
    guard let written = remedyOfRule(replacing: own) ?? own else { return .undecided(nil) }
    var result = edited(written)
    guard let comparison, result.remedy.beginsWithProse else { return .remedy(result) }
    switch (comparison.outcome, comparison.loggedAdvice) {
    case (.instruction(let sentence)?, _):
      result.remedy.replaceFirstStep(by: sentence)
    case (.undecided(let check?)?, _) where cause.rule?.isHint == false && !comparison.hasSettings:
      // Missing files do not contradict a rule.
      result.remedy.addCheck(check)
    case (.undecided(let check?)?, _):
      return .undecided(check)
    case (_, let sentence?):
      result.remedy.replaceFirstStep(by: "The message says: \(sentence)")
    case (.undecided(nil)?, nil):
      return .undecided(nil)
    case (nil, nil):
      break
    }
    return .remedy(result)
  }

  /// Nil without a rule, or if the cause has steps that were computed for this stack.
  private func remedyOfRule(replacing own: Remedy?) -> Remedy? {
    guard let rule = cause.rule else { return nil }
    if case .planned = cause.repair, own?.source == .stack { return nil }
    var remedy = own ?? Remedy(cause: cause.score.id, title: "")
    let isHint = rule.isHint || cause.score.confidence == .possible
    remedy.source = isHint ? .hint(rule.source, guessesProduct: rule.isHint) : .rule(rule.source)
    // Data that is on no volume has to be saved before any fix leads to a new container.
    let backup = remedy.steps.drop { step in !step.operations.contains(where: \.savesData) }
    remedy.steps =
      steps(of: rule, isRunnable: !isHint && backup.isEmpty && !mayHideUntrustedRule) + backup
    // The same build follows any correction.
    if case .corrected = cause.repair, !isHint { remedy.steps += own?.steps.dropFirst() ?? [] }
    if cause.score.failureClass == .moduleMissing, !isHint, remedy.steps[0].command == nil,
      case .words(let names) = scope["pulled-image"], let image = names.first
    {
      remedy.steps[0].task +=
        " The project does not build \(image), so to change it, add a Dockerfile that starts FROM it."
    }
    remedy.title = remedy.steps[0].action
    remedy.isApplicable = false
    return remedy
  }

  /// Whether the rule may come with the input, although a script would run this cause's commands.
  private var mayHideUntrustedRule: Bool {
    !untrusted.isDisjoint(with: FailureID.all) && !untrusted.contains(cause.score.id)
  }

  private func steps(of rule: RuleAdvice, isRunnable: Bool) -> [Remedy.Step] {
    let scope = scope
    var steps: [Remedy.Step] = []
    if let fix = rule.fix.map(ProductFix.init) {
      steps.append(isRunnable ? fix.step(scope) : Remedy.Step(fix.sentence(scope)))
    }
    for step in rule.procedure.flatMap(Procedure.named)?.steps ?? [] {
      steps.append(Remedy.Step(step.task, command: step.command))
    }
    if let check = rule.check.map(ProductFix.init) {
      var step = Remedy.Step(check.sentence(scope))
      step.isCheck = true
      step.kind = steps.isEmpty ? .manual : .optional
      steps.append(step)
    }
    return steps
  }

  private var scope: StepScope {
    if case .planned(_, let scored, let text) = cause.repair {
      return StepScope(scored.supporting, subjects: scored.subjects, faulty: scored.service, text)
    }
    let named = [cause.score.service, cause.score.incident].compactMap(\.self)
    return StepScope(
      stack: base.stack, values: base.values,
      services: named.filter { name in name != ServiceTimeline.composeName })
  }
}

extension Remedy {
  fileprivate var beginsWithProse: Bool {
    guard let first = steps.first else { return true }
    return first.kind == .manual && first.command == nil
  }

  /// The later steps stay, since they bring the change into effect.
  fileprivate mutating func replaceFirstStep(by sentence: String) {
    title = sentence
    steps = [Step(sentence)] + steps.dropFirst()
    source = .stack
  }

  fileprivate mutating func addCheck(_ check: NextCheck) {
    var step = Step("Run `\(check.command)`: \(check.why).")
    step.isCheck = true
    step.kind = .optional
    steps.append(step)
  }
}

extension Advice {
  /// The lines of `--explain` that say which advice a cause or a service has got.
  package func explanation(of name: String) -> [String] {
    remedies.filter { remedy in remedy.cause == name || remedy.incident == name }.map { remedy in
      let source =
        switch remedy.source {
        case _ where !remedy.files.isEmpty: "an edit that was computed for this stack"
        case .stack: "steps that were computed for this stack"
        case .rule(let id): "the rule for this message in \(id)"
        case .cause: "the cause \(remedy.cause)"
        case .hint(let id, _): "a hint from \(id), whose product or cause is not confirmed"
        case .failureClass: "the class of the error, since no rule has a fix for this message"
        }
      return "  advice: \(source)"
    }
  }
}
