import Basics
package import Diagnosis
import StackModel

/// The effects that the user has agreed to, or can be asked about.
package enum Consent: Equatable, Sendable {
  /// A person answers a question that names the effect.
  case asked
  /// Corrections, and these further effects, are agreed to in advance.
  case given(Set<RemedyEffect.Kind>)

  func covers(_ effect: RemedyEffect) -> Bool {
    guard case .given(let kinds) = self else { return effect.kind != .irreversible }
    return effect.kinds.isSubset(of: kinds.union([.corrects]))
  }

  /// What a script may hold; it asks the questions itself when it runs.
  var ofScript: Consent {
    guard case .given(let kinds) = self else { return self }
    return .given(kinds.union([.needsAnswer, .interruptsCluster]))
  }
}

extension RemedyEffect.Kind {
  /// The option of `fix` that agrees to it; empty if there is none.
  package var option: String {
    switch self {
    case .reverts: "--revert"
    case .interruptsCluster, .movesData: "--repair-cluster"
    case .corrects, .needsAnswer, .irreversible: ""
    }
  }
}

extension RemedyEffect {
  /// What the user agrees to besides the concerns.
  var warning: String? {
    switch kind {
    case .corrects, .reverts, .interruptsCluster, .needsAnswer:
      guard kinds.contains(.reverts) else { return nil }
      return
        "This \(summary ?? "removes or restores a setting"). That change may have been intentional."
    case .movesData:
      return
        "This repair may stop the cluster and its clients, and move data. fix --undo cannot revert it."
    case .irreversible: return "This repair cannot be rolled back, so it is shown but not applied."
    }
  }

  /// The options of `fix --apply` that agree to it in advance; nil if only an answer does.
  package var options: [String]? {
    kinds.contains(.needsAnswer)
      ? nil : ["--yes"] + kinds.sorted().map(\.option).filter { !$0.isEmpty }
  }
}

extension FixDiagnosis {
  /// The services that serve, and that a remedy would interrupt for a mere suspicion.
  func disturbed(by remedy: Remedy) -> [String] {
    guard !remedy.effect.isNamedByError else { return [] }
    return remedy.ended.union(remedy.reloaded).sorted().filter(serves)
  }

  /// The sentences that say what consent a remedy needs.
  package func warnings(about remedy: Remedy) -> [String] {
    remedy.effect.concerns.map(\.text) + [remedy.effect.warning].compactMap { $0 }
      + disturbed(by: remedy).map {
        "It \(remedy.ended.contains($0) ? "interrupts" : "reloads") \($0), which still handles requests, although it is not certain that this change caused the fault."
      }
  }

  /// Whether the consent covers a remedy; only a person can agree to disturb a service.
  package func permits(_ remedy: Remedy) -> Bool {
    consent.covers(remedy.effect) && (consent == .asked || disturbed(by: remedy).isEmpty)
  }

  /// Why `--yes` does not cover a remedy, and what does; nil if it is covered, or was not given.
  func refusal(of remedy: Remedy) -> String? {
    guard consent != .asked, !permits(remedy) else { return nil }
    let effect = remedy.effect
    guard effect.kind != .irreversible else { return "--yes does not cover what cannot be undone." }
    let options = disturbed(by: remedy).isEmpty ? effect.options : nil
    let wayOn =
      options.map { words in "To agree, use \(words.joined(separator: " "))." }
      ?? "Confirm it in a terminal, or carry out the steps yourself."
    let reason =
      effect.reasonToAsk.map { clause in "because \(clause)" }
      ?? (warnings(about: remedy).isEmpty
        ? "because it does more than correct a value" : "for the reason above")
    return "--yes does not cover this, \(reason). \(wayOn)"
  }

  /// The `fix --apply` command with all options that a remedy needs.
  package func command(applying remedy: Remedy, by fix: String) -> String {
    let obstacles = Set(accepted.union(remedy.obstacles.map(\.kind)).map(\.option)).sorted()
    let isAsked = consent == .asked || !disturbed(by: remedy).isEmpty
    let words = [fix, "--apply"] + obstacles + (isAsked ? [] : remedy.effect.options ?? [])
    return words.filter { !$0.isEmpty }.joined(separator: " ")
  }

  /// The remedy that `fix --apply` takes next; without a permitted one, the one that it refuses.
  package func nextRemedy(where isNew: (Remedy) -> Bool = { _ in true }) -> Int? {
    let all = assessment.remedies
    let open = leadingRemedies.filter { index in
      let isTrustedClusterRepair =
        all[index].isClusterRepair && !untrusted.contains(all[index].cause)
      return (isTrustedClusterRepair || canApply(remedy: index)) && isNew(all[index])
    }
    // The other incidents may follow from a broken cluster, or else from a change.
    if let first = open.first, all[first].effect.kind == .movesData { return first }
    let ordered = open.filter { !all[$0].trials.isEmpty } + open
    return ordered.first { all[$0].attempts.contains(where: permits) } ?? ordered.first
  }
}
