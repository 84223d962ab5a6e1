/// The result of `CauseTable`: the chosen candidates, and why each other one was passed over.
struct CauseChoice {
  /// In the order of the rows.
  private(set) var chosen: [Candidate] = []
  private(set) var passedOver: [(candidate: Candidate, reason: String)] = []

  /// Applies the rows from the last to the first, each to the candidates that still stand.
  ///
  /// Candidates of one ground keep the order of their source.
  init(among candidates: [Candidate] = [], isIgnored: (FoundCause) -> Bool = { _ in false }) {
    let ordered = CauseGround.allCases.flatMap { ground in
      candidates.filter { $0.ground == ground }
    }
    let isRefused = candidates.contains { $0.ground == .refusedFiles && !isIgnored($0.cause) }
    for var candidate in ordered.reversed() {
      let row = CauseTable.row(candidate.ground)
      let better = chosen.first {
        $0.cause.isAccepted && Self.compete(candidate, $0) && row.yields(candidate, $0)
      }
      if isIgnored(candidate.cause) {
        candidate.risk = nil
        pass(candidate, "it is ignored on request")
      } else if isRefused, candidate.ground.needsAcceptedFiles {
        candidate.risk = nil
        pass(candidate, "compose refuses the files")
      } else if let better {
        if !row.staysRisk { candidate.risk = nil }
        pass(candidate, "it gives way to \(better.cause.id)")
      } else if candidate.link == nil {
        pass(candidate, "nothing links it to a symptom")
      } else if candidate.cause.incident == nil, candidate.link != .proof {
        pass(candidate, "its service does not fail")
      } else {
        choose(candidate, by: row)
      }
    }
  }

  private mutating func pass(_ candidate: Candidate, _ reason: String) {
    passedOver.insert((candidate, reason), at: 0)
  }

  private mutating func choose(_ candidate: Candidate, by row: CauseRow) {
    let isReplaced = { Self.compete(candidate, $0) && row.replaces(candidate, $0) }
    let replaced = chosen.filter(isReplaced)
    var winner = candidate
    if let first = replaced.first(where: {
      $0.cause.isAccepted || $0.cause.id == candidate.cause.id
    }) {
      row.inherit(&winner, first)
    }
    for other in replaced.reversed() {
      pass(other, "\(winner.cause.id) [\(winner.ground.rawValue)] replaces it")
    }
    chosen = [winner] + chosen.filter { !isReplaced($0) }
  }

  /// Whether two candidates may be about the same fault.
  ///
  /// A fault without a failing service, such as a split cluster, has no known extent. During an
  /// open repair, any other remedy would start nodes or clients too early.
  private static func compete(_ one: Candidate, _ other: Candidate) -> Bool {
    one.cause.incident == other.cause.incident || one.ground == .openRepair
      || [one, other].allSatisfy { $0.isOfFile && $0.link == .proof }
  }

  /// The risks of the candidates that were passed over.
  var risks: [Risk] {
    passedOver.compactMap(\.candidate.risk)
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
        ("link", [own.link?.rawValue]), ("evidence", cause.supporting),
        ("expected but not found", cause.absent),
      ]
      let others = all.indices.filter { $0 != index && Self.compete(own, all[$0].0) }
      return [line(own, all[index].1)]
        + facts.flatMap { fact in fact.values.compactMap { $0.map { "  \(fact.name): \($0)" } } }
        + others.map { "  " + line(all[$0].0, all[$0].1) }
    }
  }
}
