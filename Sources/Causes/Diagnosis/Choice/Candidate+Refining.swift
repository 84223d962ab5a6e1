import Findings

/// What the chosen candidate keeps of the others that explain the same error.
extension Candidate {
  /// The candidate with the id of the cause that it only words more exactly, and with the way back from an edit.
  func completed(by others: [Candidate]) -> Candidate {
    var result = others.first(where: refines).map(refining) ?? self
    guard let change = ([self] + others).first(where: { other in other.ground == .change }),
      case .reversed(let reversals, _) = change.repair
    else { return result }
    if ground == .change {
      result.repair = .reversed(reversals, forward: others.first { $0.ground != .mismatch }?.repair)
    } else if mayRevert(change) {
      result.repair = .reversed(reversals, forward: result.repair)
    }
    return result
  }

  /// Whether the former text is the next thing to try: the error leads to the edit, or a setting is wrong.
  private func mayRevert(_ change: Candidate) -> Bool {
    ground >= .mismatch && ground != .reading && cause.group != .weaviate
      && (change.link != .circumstance || restsOnFiles) && !hasRepair(keeping: change)
  }

  private func refines(_ known: Candidate) -> Bool {
    guard known.text != nil, !blamesHidingMount, !known.blamesHidingMount else { return false }
    let isSameClass = known.cause.failureClass == cause.failureClass
    return switch ground {
    case .ownCode, .initScript: known.isFromPatternFile
    case .projectFiles, .projectLine, .setup, .variable, .portHolder:
      known.ground == .causeFile && isSameClass
    case .failedCommand:
      known.ground == .causeFile
        && (isSameClass || known.complaints.contains(where: \.isStartError))
    case .upgrade: known.ground == .causeFile && known.cause.failureClass != .settingInvalid
    default: false
    }
  }

  /// Takes the id and the evidence of a known cause, and its repair where that fits better.
  private func refining(_ known: Candidate) -> Candidate {
    var result = self
    (result.cause, result.text) = (known.cause, known.text)
    (result.cause.title, result.cause.confidence) = (
      cause.title, max(cause.confidence, known.cause.confidence)
    )
    result.finding = ground == .failedCommand ? finding : nil
    if ground == .upgrade {
      (result.ground, result.repair) = (known.ground, known.repair)
      result.cause.facts = [known.cause.title + "."] + cause.facts + known.cause.facts
      return result
    }
    (result.cause.facts, result.cause.explanation) = (cause.facts, cause.explanation)
    (result.cause.service, result.cause.places) = (cause.service, cause.places)
    result.cause.isComposeState = cause.isComposeState
    result.cause.supporting = [result.finding?.id].compactMap(\.self) + known.cause.supporting
    result.cause.isLastResort = known.cause.isLastResort && ground == .ownCode
    if ground == .ownCode { result.cause.confidence = known.cause.confidence }
    if ground == .failedCommand || ground == .portHolder && repair == nil {
      result.repair = known.repair
    }
    if result.remedy != nil { result.remedy?.cause = known.cause.id }
    return result
  }
}
