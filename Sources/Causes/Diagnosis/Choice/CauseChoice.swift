import Findings

/// Chooses the causes: the stronger link wins, and the order of the grounds breaks ties.
struct CauseChoice {
  /// The best first.
  private(set) var chosen: [Candidate] = []
  private(set) var passedOver: [(candidate: Candidate, reason: String)] = []

  /// Candidates of one link and ground keep their order, which is that of their errors.
  init(among candidates: [Candidate] = [], isIgnored: (FoundCause) -> Bool = { _ in false }) {
    let isRefused = candidates.contains { $0.ground == .refusedFiles && !isIgnored($0.cause) }
    var linked: [Candidate] = []
    for var candidate in candidates.sorted(by: Self.ranksHigher) {
      if isIgnored(candidate.cause) {
        candidate.risk = nil
        passedOver.append((candidate, "it is ignored on request"))
      } else if isRefused, candidate.ground.needsAcceptedFiles {
        candidate.risk = nil
        passedOver.append((candidate, "compose refuses the files"))
      } else if candidate.link == nil {
        passedOver.append((candidate, "nothing links it to an error"))
      } else if candidate.cause.incident == nil, candidate.needsIncident {
        passedOver.append((candidate, "its service does not fail"))
      } else {
        linked.append(candidate)
      }
    }
    for index in linked.indices {
      let rivals = linked.indices.filter { other in
        other != index && linked[other].cause.isAccepted
          && Self.compete(linked[index], linked[other])
      }
      judge(
        linked[index], beside: rivals.map { linked[$0] },
        lower: rivals.filter { $0 > index }.map { linked[$0] })
    }
  }

  private static func ranksHigher(_ one: Candidate, _ other: Candidate) -> Bool {
    (other.link ?? .restatement, one.ground) < (one.link ?? .restatement, other.ground)
  }

  private mutating func judge(_ own: Candidate, beside rivals: [Candidate], lower: [Candidate]) {
    for rule in Precedence.all where rule.grounds.contains(own.ground) {
      guard let other = lower.first(where: { rule.holds(own, $0) }) else { continue }
      return passedOver.append((own, "it gives way to \(other.cause.id): \(rule.reason)"))
    }
    if let earlier = rivals.first(where: {
      own.isFromPatternFile && $0.isFromPatternFile && $0.leads(to: own)
    }) {
      passedOver.append((own, "it follows from \(earlier.cause.id)"))
    } else if let better = chosen.first(where: { Self.compete($0, own) && $0.accounts(for: own) }) {
      passedOver.append((own, "\(better.cause.id) [\(better.ground.rawValue)] replaces it"))
    } else {
      chosen.append(own.completed(by: rivals.filter(own.hasSameError)))
    }
  }

  /// Whether two candidates may be about the same fault.
  ///
  /// A fault without a failing service, such as a split cluster, has no known extent. During an
  /// open repair, any other remedy would start nodes or clients too early.
  private static func compete(_ one: Candidate, _ other: Candidate) -> Bool {
    one.cause.incident == other.cause.incident || one.ground == .openRepair
      || [one, other].allSatisfy { $0.isFromPatternFile && $0.provesFault }
  }

  /// The risks of the candidates that were passed over, unless a cause says the same.
  var risks: [Risk] {
    // A new container is no advice while the files are still wrong.
    let told =
      chosen + passedOver.map(\.candidate).filter { $0.ground == .pendingEdit && $0.link != nil }
    return passedOver.map(\.candidate).filter { other in
      !told.contains { $0.cause.id == other.cause.id && $0.cause.service == other.cause.service }
    }.compactMap(\.risk)
  }

  /// The choice in each incident for which a cause was proposed; empty if there is none.
  func explanation(of id: String) -> [String] {
    let all = chosen.map { ($0, "chosen") } + passedOver.map { ($0, "passed over, since \($1)") }
    func line(_ candidate: Candidate, _ result: String) -> String {
      "\(candidate.cause.id) [\(candidate.ground.rawValue)]: \(result)"
    }
    var seen: Set<String?> = []
    return all.indices.flatMap { index -> [String] in
      let (own, cause) = (all[index].0, all[index].0.cause)
      guard cause.id == id, seen.insert(cause.incident).inserted else { return [] }
      let facts: [(name: String, values: [String?])] = [
        ("incident", [cause.incident]), ("confidence", [cause.confidence.rawValue]),
        ("error", [own.error?.evidence.location]), ("link", [own.link?.rawValue]),
        ("evidence", cause.supporting),
        ("expected but not found", cause.absent),
      ]
      let others = all.indices.filter { $0 != index && Self.compete(own, all[$0].0) }
      return [line(own, all[index].1)]
        + facts.flatMap { fact in fact.values.compactMap { $0.map { "  \(fact.name): \($0)" } } }
        + others.map { "  " + line(all[$0].0, all[$0].1) }
    }
  }
}

extension Candidate {
  /// A failure without a line may be the same as any error of its incident.
  fileprivate func hasSameError(as other: Candidate) -> Bool {
    error == nil || other.error == nil || error?.id == other.error?.id
  }

  fileprivate func leads(to other: Candidate) -> Bool {
    consequences?.contains(other.cause.id) == true && other.consequences?.contains(cause.id) != true
  }

  /// Whether a candidate that ranks lower is no further fault of the incident.
  fileprivate func accounts(for other: Candidate) -> Bool {
    // Every obstacle has to go before a start succeeds.
    if ground == .noContainer, other.ground == .noContainer { return false }
    guard cause.isAccepted || other.ground != .possible else { return false }
    guard let consequences, other.isFromPatternFile, other.text != nil else { return true }
    if !isFromPatternFile, consequences.contains(other.cause.id) { return true }
    if other.cause.isLastResort, !cause.isLastResort { return true }
    guard other.cause.isAccepted else { return !isFromPatternFile }
    return other.ground == .crash
      || error != nil && error?.id == other.error?.id && !other.isBackedByStack
  }
}
