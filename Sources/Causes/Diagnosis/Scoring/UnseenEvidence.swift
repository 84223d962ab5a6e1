import Basics

/// Describes the missing inputs that would decide about a cause, and what each would show.
struct UnseenEvidence {
  let text: PassageContext

  private var base: EvidenceBase { text.base }
  private var observations: Observations { text.observations }

  /// The maximum number of findings named for one input.
  private static let maxSigns = 3

  /// One sentence per missing input, those from the cause's file first.
  func sentences(for cause: Cause) -> [String] {
    let stated = cause.missing.filter { !base.inputs.contains($0.coverage) }
    let covered = Set(stated.map(\.coverage))
    let unseen = cause.evidence.filter {
      base.applies($0) && observations.lacks($0) && !base.isObservable($0.finding)
    }
    let kinds = InputKind.allCases.filter { kind in
      !base.inputs.contains(kind.rawValue) && !covered.contains(kind.rawValue)
    }
    let missing = kinds.compactMap { kind in
      sentence(name(kind), unseen.filter { base.kind(of: $0.finding) == kind })
    }
    return stated.map { text.filled($0.text) } + missing + linesHiddenByLevel(unseen)
  }

  /// Lines that the level of the logs hides.
  private func linesHiddenByLevel(_ links: [Cause.Link]) -> [String] {
    guard base.inputs.contains(InputKind.logs.rawValue) else { return [] }
    let hidden = links.filter {
      base.kind(of: $0.finding) == .logs && base.isHiddenByLevel($0.finding)
    }
    let levels = Set(hidden.compactMap { base.lineLevels[$0.finding] }).sorted()
    guard !levels.isEmpty else { return [] }
    let input = "the same logs at level \(levels.joined(separator: " or "))"
    return [sentence(input, hidden)].compactMap { $0 }
  }

  private func sentence(_ input: String, _ links: [Cause.Link]) -> String? {
    guard !links.isEmpty else { return nil }
    let ranked = links.sorted { ($1.rank, $0.finding) < ($0.rank, $1.finding) }
    let signs = ranked.map { "\"\(Self.label($0.finding))\"" }.distinct()
    let shown = signs.listed(max: Self.maxSigns)
    return "\(input), to look for \(shown). If that is missing, this cause is unlikely"
  }

  private func name(_ kind: InputKind) -> String {
    switch kind {
    case .api: "the API's answers of each node"
    case .compose: "the compose file"
    case .inspect: "docker inspect of the containers"
    case .logs: "the logs of the containers"
    }
  }

  /// The name of an absent finding: `weaviate/api/several-leaders` as `several leaders`.
  private static func label(_ finding: String) -> String {
    let last = finding.lastPathPart ?? finding
    return String(last.map { $0 == "-" ? " " : $0 })
  }
}
