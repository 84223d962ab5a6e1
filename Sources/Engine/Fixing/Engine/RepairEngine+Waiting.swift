import Basics
import Diagnosis
import Findings
import Remedies

/// The part of a repair that waits for the stack, and asks the user where the log cannot decide.
extension RepairEngine {
  /// What the wait after an attempt has shown.
  struct Observation {
    let outcome: RepairProgress.Outcome
    let sentences: [String]
    let comparison: ProofResult?
    /// Whether the user has said that it does not work.
    var isDenied: Bool = false
    /// Whether the user has said that it works.
    var isConfirmed: Bool = false
    /// A sentence about migrations that a service still reports as unapplied.
    var pendingMigrations: String?
  }

  /// The state of the question "Does it work now?".
  private enum Question: Equatable {
    case notAsked, closed
    case open(untilSecond: Double)
  }

  /// The longest time without a line of progress.
  private static let silentSeconds = 10.0

  /// The longest wait for a service that is starting.
  var startTimeout: Double { timeout ?? RepairWatch.slowStartSeconds }
  private var resultTimeout: Double { timeout ?? 60 }

  /// Analyses the stack repeatedly until `decide` has a result; nil after a signal.
  ///
  /// `decide` gets the diagnosis, or nil if the engine did not answer, and the seconds so far.
  func poll<Value>(until decide: (FixDiagnosis?, Double) -> Value?) -> Value? {
    let start = site.seconds
    while !site.isInterrupted {
      site.pause()
      let seconds = site.seconds - start
      let value = decide(try? site.diagnose(isTrial: true), seconds)
      if let value, !site.isInterrupted { return value }
    }
    return nil
  }

  /// An edit that is still open may have hidden the first fault behind a crash, so all are verified.
  var openProof: RepairProof? {
    guard var proof = open.first?.proof else { return nil }
    for later in open.dropFirst() { proof.add(later.proof) }
    return proof
  }

  /// Waits until the result of the newest attempt is known; nil after a signal.
  func observe(_ remedy: Remedy) -> Observation? {
    guard let proof = openProof else { return nil }
    let deployed = site.engineTime
    open[open.count - 1].deployed = deployed
    var watch = RepairWatch(
      remedy, proof, before: diagnosis, since: deployed, timeout: resultTimeout,
      startTimeout: startTimeout)
    // A diff that may only hide the failure has to be verified by the log.
    var question: Question =
      remedy.author != .rule && remedy.effect.isWorkaround ? .closed : .notAsked
    var hasInstructed = false
    var lastLine = 0.0
    if !remedy.isSummarized { user.show("waiting for the result") }
    defer { if case .open = question { user.withdrawQuestion() } }
    return poll { now, seconds -> Observation? in
      var outcome = watch.observe(now, after: seconds)
      // The analysis that records the last known good configuration has to agree.
      if outcome == .repaired, !remedy.isFinal {
        if case .open = question {
          user.withdrawQuestion()
          question = .closed
        }
        // Code that deletes rows must not be recorded as good.
        guard acceptsRows(askingAbout: remedy) else { return observation(.notRepaired, of: watch) }
        outcome = watch.observe(try? site.diagnose(isTrial: false), after: seconds)
      }
      if let outcome, outcome != .notShownYet { return observation(outcome, of: watch) }
      if !hasInstructed, watch.isReady, watch.result?.doubt?.isAnswered != true,
        let instruction = watch.result?.instruction
      {
        user.show("", redacted(instruction))
        hasInstructed = true
      }
      let isUndecided = watch.isReady && watch.result?.state == .untried
      if question == .notAsked, watch.doubt != nil || outcome != nil && isUndecided {
        let isAsked = user.askWhetherItWorks(after: redacted(Self.reasonToAsk(watch)))
        question = isAsked ? .open(untilSecond: seconds + 2 * resultTimeout) : .closed
      }
      if case .open(let deadline) = question, seconds < deadline {
        guard let answer = user.pendingAnswer() else { return nil }
        question = .closed
        return take(answer, &watch)
      }
      if remedy.author != .rule, isUndecided, watch.doubt?.isAnswered == true {
        outcome = .notShownYet
      }
      if outcome == nil, seconds - lastLine >= Self.silentSeconds {
        user.show("  after \(Int(seconds)) s:", redacted(watch.summary))
        lastLine = seconds
      }
      return outcome.map { outcome in observation(outcome, of: watch) }
    }
  }

  private static func reasonToAsk(_ watch: RepairWatch) -> String {
    guard watch.doubt != .noAccessLog else {
      return "The service does not log its successful requests."
    }
    return (watch.result?.sentences ?? []).joined(separator: " ")
  }

  /// Returns nil if the log has to be read again, since an error there outweighs the answer.
  private func take(_ answer: UserVerdict, _ watch: inout RepairWatch) -> Observation? {
    switch answer {
    case .works:
      watch.isConfirmed = true
      return nil
    case .fails:
      return Observation(
        outcome: .notRepaired, sentences: ["You answered that it does not work."], comparison: nil,
        isDenied: true)
    case .skipped:
      return watch.result?.state == .untried ? observation(.notShownYet, of: watch) : nil
    }
  }

  private func observation(_ outcome: RepairProgress.Outcome, of watch: RepairWatch) -> Observation
  {
    var sentences = watch.result?.sentences ?? []
    if outcome == .repaired {
      if !hasWorkedAround, watch.pendingMigrations == nil {
        let isWhole = watch.result?.hasUncheckedRoutes != true
        sentences.insert(
          isWhole
            ? "No fault is left." : "The failure has ended, but some routes were not checked.",
          at: 0)
      }
    } else if watch.summary != sentences.joined(separator: " ") {
      let isRelevant = watch.result?.state != .recovered || watch.result?.hasProgress == true
      sentences = [watch.summary] + (isRelevant ? sentences : [])
    }
    return Observation(
      outcome: outcome, sentences: sentences, comparison: watch.result,
      isConfirmed: watch.isConfirmed, pendingMigrations: watch.pendingMigrations)
  }
}
