import Basics
import Findings

/// The findings that speak for and against one cause, and the confidence that their count gives.
struct CountedEvidence {
  let cause: Cause
  /// The ids of its current findings, the strongest first.
  let supporting: [String]
  /// The ids of expected findings that the input would have shown.
  let absent: [String]
  let count: Int
  let isDecisive: Bool
  /// Nil if the evidence is too little to mention the cause.
  let confidence: Confidence?
  /// The findings that add to the count.
  private let counted: [Finding]

  private static let likelyCount: Int = 2

  init(_ cause: Cause, _ observations: Observations, _ base: EvidenceBase) {
    let links = cause.evidence.filter(base.applies)
    let found: [(link: Cause.Link, finding: Finding)] = links.flatMap { link in
      observations.findings(observations.ids(link.finding)).map { (link, $0) }
    }.sorted { ($1.link.rank, $0.finding.id) < ($0.link.rank, $1.finding.id) }
    absent = links.filter { observations.lacks($0) && base.isObservable($0.finding) }
      .map(\.finding).sorted()
    // Logs rotate, so only a missing state speaks against a cause.
    let against = absent.count { base.kind(of: $0) != .logs }
    // The files and the engine state the same setting, and one crash gives several states.
    let facts = found.distinct { $0.finding.isSymptom ? $0.finding.id : $0.finding.role.rawValue }
    let sum = facts.reduce(0) { $0 + $1.link.count } - against
    isDecisive = found.contains(where: \.link.isDecisive)
    count = isDecisive ? max(sum, Self.likelyCount) : sum
    if count >= Self.likelyCount {
      // Evidence of one kind may share one mistake, so it never confirms a cause.
      let kinds = Set(found.map(\.finding.kind))
      confidence = kinds.count > 1 && sum >= Self.likelyCount ? .confirmed : .likely
    } else {
      let isTypical = cause.isLastResort || found.contains(where: \.link.isExpected)
      confidence = count > 0 && isTypical ? .possible : nil
    }
    supporting = found.map(\.finding.id).distinct()
    (self.cause, counted) = (cause, found.filter { $0.link.count > 0 }.map(\.finding))
  }

  var isAccepted: Bool { count >= Self.likelyCount }

  /// What orders two causes, the most important first; the greater one wins.
  var rank: [Int] {
    [
      isAccepted ? 1 : 0, cause.isFromRule ? 1 : 0, count, Set(counted.map(\.kind)).count,
      isDecisive ? 1 : 0, supporting.count,
    ]
  }

  /// Whether a better cause accounts for every finding that counts here.
  func isCovered(by other: CountedEvidence) -> Bool {
    let isSpecific = cause.evidence.contains { $0.count > 1 && supporting.contains($0.finding) }
    let patterns = (other.supporting + (isSpecific ? [] : other.cause.explains)).map(Pattern.init)
    return !isDecisive
      && counted.allSatisfy { own in own.role == .state || patterns.contains { $0.matches(own.id) }
      }
  }
}
