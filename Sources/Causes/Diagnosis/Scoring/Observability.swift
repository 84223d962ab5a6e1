import Findings

extension EvidenceBase {
  /// Whether the input would show a finding, so that its absence means something.
  func isObservable(_ finding: String) -> Bool {
    let kind = kind(of: finding)
    // Any single check may have been refused or too slow, so its absence proves nothing.
    guard !finding.hasPrefix("check/"), inputs.contains(kind.rawValue) else { return false }
    let product = String(finding.prefix { $0 != "/" })
    return kind != .logs || hasWholeLogs && products[product] != nil && !isHiddenByLevel(finding)
  }

  /// Whether the log level of the finding's product is too high to show its line.
  ///
  /// A log's level is the lowest of its records, whatever the settings are. Logs without levels are
  /// ignored.
  func isHiddenByLevel(_ finding: String) -> Bool {
    guard let rank = lineLevels[finding].flatMap(Self.rank) else { return false }
    let product = String(finding.prefix { $0 != "/" })
    let writers = Set(
      findings.all.filter { $0.kind == .log && $0.family == product }
        .compactMap(\.subject?.name))
    let own = logs.filter { writers.contains($0.service) }
    let levelled = (own.isEmpty ? logs : own).filter { !$0.levels.isEmpty }
    guard !levelled.isEmpty else { return false }
    return !levelled.contains { log in log.levels.keys.contains { (Self.rank($0) ?? 9) <= rank } }
  }

  /// The input that a finding comes from: the logs for a signature, else by the prefix of its id.
  func kind(of finding: String) -> InputKind {
    if lineIDs.contains(finding) { return .logs }
    if finding.hasPrefix("weaviate/api/") { return .api }
    if finding.hasPrefix("compose/") { return .compose }
    return ["container/", "check/"].contains(where: finding.hasPrefix) ? .inspect : .logs
  }

  /// The index of a log level, from 0 for `trace`.
  private static func rank(_ level: String) -> Int? {
    ["trace", "debug", "info", "warning", "error", "fatal"].firstIndex(of: level)
  }

  /// The versions of the product in an id such as `compose/weaviate/data-path-not-on-volume`.
  private func versions(for finding: String) -> [SoftwareVersion] {
    let parts = finding.split(separator: "/")
    let product = parts.first == "compose" && parts.count > 2 ? parts[1] : parts.first ?? ""
    return products[String(product)] ?? []
  }

  /// Whether the stack runs the product that a cause applies to; true if no product is known.
  func runsProduct(of cause: Cause) -> Bool {
    cause.appliesTo.map { products.isEmpty || products[$0] != nil } ?? true
  }

  /// Whether a link counts on the versions of this run; it does where they are not known.
  func applies(_ link: Cause.Link) -> Bool {
    guard let range = link.versions else { return true }
    let versions = versions(for: link.finding)
    return versions.isEmpty || versions.contains(where: range.contains)
  }
}

/// Which of a run's inputs a finding comes from; the raw values are those of `EvidenceBase.inputs`.
enum InputKind: String, CaseIterable {
  case api, compose, inspect, logs
}
