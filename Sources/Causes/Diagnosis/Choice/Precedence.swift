import Findings

/// A case in which a candidate gives way to one that ranks lower, since its step would fail or do harm.
///
/// `PrecedenceTests` shows each of them.
struct Precedence: Sendable {
  /// The wording of `--explain`.
  let reason: String
  let grounds: Set<CauseGround>
  let holds: @Sendable (_ own: Candidate, _ other: Candidate) -> Bool

  static let all: [Precedence] = [
    Precedence(reason: "the files are still wrong", grounds: [.pendingEdit, .upgrade, .rebuild]) {
      own, other in
      other.restsOnFiles && (own.ground != .upgrade || other.cause.failureClass != .dataVersion)
    },
    Precedence(reason: "a cluster has repairs of its own", grounds: [.change, .upgrade, .setup]) {
      _, other in other.cause.group == .weaviate
    },
    Precedence(reason: "that service cannot simply be started", grounds: [.absentPeer]) {
      own, other in other.cause.service == own.peer
    },
    Precedence(reason: "no build changes what a mount hides", grounds: [.oldImage, .dependency]) {
      own, other in
      other.blamesHidingMount && (own.ground == .oldImage || own.blamesHidingMount)
    },
    Precedence(reason: "the error has a repair of its own", grounds: [.change]) { own, other in
      other.isCertain || other.hasRepair(keeping: own)
        || own.remedy != nil && !other.cause.isLastResort
    },
    Precedence(
      reason: "the stack shows more than the message",
      grounds: [.composeOutput, .failedCommand, .dependency]
    ) { own, other in
      own.ground == .dependency
        ? other.cause.supporting.contains("container/module-in-project")
        : other.ground == .causeFile
          && (other.isBackedByStack
            || own.rule == nil && other.complaints.contains(where: \.isStartError))
    },
  ]
}

extension Candidate {
  var blamesHidingMount: Bool { cause.id == "docker/mount-hides-files" }

  /// Whether the settings or a second kind of evidence bear out what the error means.
  fileprivate var isCertain: Bool {
    ground == .causeFile && cause.confidence == .confirmed
      || ground == .mismatch && link != .circumstance
  }

  /// Whether it says how to make a change work, so that the change need not be taken back.
  ///
  /// A deleted or overwritten value is another matter: only the change knows what it was.
  func hasRepair(keeping change: Candidate) -> Bool {
    guard case .reversed(let reversals, _) = change.repair, repair != nil,
      reversals.first?.effect.kind == .reverts, let link, link >= .known
    else { return false }
    let suspected = change.link == .named ? reversals.prefix(1) : reversals[...]
    // The repair for a line that the program rejects is its removal.
    let isRejected =
      isFromPatternFile && cause.failureClass == .settingInvalid
      && complaints.contains { $0.kind == .log }
    return suspected.allSatisfy(\.removesAddition) && !isRejected
      && [.mismatch, .dependency, .initScript, .setup, .causeFile, .ruleWithFix].contains(ground)
  }
}
