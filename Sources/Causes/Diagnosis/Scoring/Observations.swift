import Findings

/// The findings of a run, split by whether they still hold at the end of the evidence.
struct Observations {
  /// Findings that are not known to have ended.
  private(set) var current: [String: [Finding]]
  /// Findings that the health table shows to be over.
  private(set) var ended: [String: [Finding]]

  init(_ base: EvidenceBase) {
    let all = base.findings.all
    current = Dictionary(grouping: all.filter { !base.ended.contains($0) }, by: \.id)
    ended = Dictionary(grouping: all.filter(base.ended.contains), by: \.id)
  }

  /// The same findings with the ended ones counted as if they still held.
  var includingEnded: Observations {
    var all = self
    (all.current, all.ended) = (current.merging(ended, uniquingKeysWith: +), [:])
    return all
  }

  /// The ids of current findings that a pattern names, sorted.
  func ids(_ pattern: String) -> [String] {
    let pattern = Pattern(pattern)
    if !pattern.isPrefix { return current[pattern.text] == nil ? [] : [pattern.text] }
    return current.keys.filter(pattern.matches).sorted()
  }

  func contains(_ pattern: String) -> Bool { !ids(pattern).isEmpty }

  /// Whether a finding is expected, and neither current nor over.
  func lacks(_ link: Cause.Link) -> Bool {
    link.isExpected && !link.finding.hasSuffix("/*") && current[link.finding] == nil
      && ended[link.finding] == nil
  }

  /// The current findings with these ids.
  func findings(_ ids: [String]) -> [Finding] { ids.flatMap { current[$0] ?? [] } }

  /// Whether any of the patterns is met; an empty list is.
  func containsAny(_ patterns: [String]) -> Bool {
    patterns.isEmpty || patterns.contains(where: contains)
  }
}

/// A finding's id, or `prefix/*` for all below a prefix.
struct Pattern {
  let text: String
  let isPrefix: Bool

  init(_ pattern: String) {
    isPrefix = pattern.hasSuffix("/*")
    text = isPrefix ? String(pattern.dropLast()) : pattern
  }

  func matches(_ id: String) -> Bool {
    isPrefix ? id.hasPrefix(text) : id == text
  }
}
