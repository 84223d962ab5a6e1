package import Findings

/// Decides which findings are over, by a later line of the same service or by an API state.
package struct ResolutionRules {
  private typealias Resolver = (finding: Finding, ends: [Pattern], spares: Set<String>)

  /// By subject, since a line ends lines of its own service only: a stack may have a thousand.
  private var lines: [Subject?: [Resolver]] = [:]
  private var states: [Resolver] = []

  /// Takes rules that map a finding's id to the findings that it ends: ids, or `prefix/*`.
  ///
  /// `!id` takes one finding out of a prefix; `~id` names one that may also end in other ways.
  package init(_ findings: [Finding], rules: [String: [String]]) {
    for finding in findings {
      guard let rule = rules[finding.id] else { continue }
      let ends = rule.filter { !$0.hasPrefix("!") }.map { id in
        Pattern(String(id.trimmingPrefix("~")))
      }
      let spares = Set(rule.filter { $0.hasPrefix("!") }.map { String($0.dropFirst()) })
      if finding.kind == .log {
        lines[finding.subject, default: []].append((finding, ends, spares))
      } else {
        states.append((finding, ends, spares))
      }
    }
  }

  /// Whether a present state, such as an API response, ends a logged finding of any severity.
  package func isEndedByState(_ finding: Finding) -> Bool {
    finding.kind == .log && states.contains { Self.applies($0, to: finding) }
  }

  private static func applies(_ resolver: Resolver, to finding: Finding) -> Bool {
    resolver.finding.id != finding.id && !resolver.spares.contains(finding.id)
      && resolver.ends.contains { $0.matches(finding.id) }
  }

  package func isOver(_ finding: Finding) -> Bool {
    if finding.severity >= .warning, isEndedByState(finding) { return true }
    let own: [Resolver] = lines[finding.subject] ?? []
    let resolvers: [Finding] = own.filter { Self.applies($0, to: finding) }.map(\.finding)
    let general = resolvers.filter { resolver in resolver.mentions == nil }
    if finding.last == nil, let lines = finding.lastLines {
      return lines.areFollowed(
        bySame: resolvers.compactMap(\.lastLines), orAny: general.compactMap(\.lastLines))
    }
    return general.contains { resolver in Self.isLater(resolver, than: finding) }
      || Self.isEachNamedLater(finding, in: resolvers.compactMap(\.mentions))
  }

  /// Whether every object of the finding recurs in a later line; false if a line names none.
  private static func isEachNamedLater(_ finding: Finding, in later: [Mentions]) -> Bool {
    guard let own = finding.mentions, own.count == finding.count, let objects = own.last else {
      return false
    }
    return objects.allSatisfy { name, time in later.contains { $0.last?[name] ?? .min > time } }
  }

  private static func isLater(_ resolver: Finding, than finding: Finding) -> Bool {
    guard let last = finding.last else { return false }
    if let end = resolver.last, end != last { return end > last }
    // Many logs have whole seconds only, and scripts write no time; then line numbers give the order.
    guard let one = resolver.samples.last, let other = finding.samples.last, let here = one.line,
      let there = other.line
    else { return false }
    return one.source == other.source && here > there
  }
}
