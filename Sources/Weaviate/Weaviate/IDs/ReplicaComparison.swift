import Basics
import Findings
import JSON

/// How the ids and versions of several nodes differ; `ReplicaWalk` makes it.
package struct ReplicaComparison: Equatable, Sendable {
  /// The objects of one node among those that were compared.
  package struct Replica: Equatable, Sendable {
    package var service: String
    package var listed: Int = 0
    var lacking: Int = 0
    var older: Int = 0
    /// One holder among many may have missed a delete, so the others are not blamed.
    var alone: Int = 0

    var differences: Int { lacking + older + alone }
    /// Whether it has neither outdated versions nor objects that all others lack.
    package var onlyLacksObjects: Bool { older == 0 && alone == 0 }
  }

  package internal(set) var replicas: [Replica]
  /// Whether it went on from an earlier comparison, and so has left out the first ids.
  var isResumed: Bool = false
  package internal(set) var hasReachedEnd: Bool = false
  /// The id, or in a collection with tenants the tenant, up to which no difference was found.
  var agreedUntil: String = ""
  /// The objects that differ, but were written so recently that the write may not be finished.
  var recentDifferences: Int = 0
  /// The tenants that were not loaded, or could not be listed to their end.
  var skippedTenants: Int = 0
  /// The tenants whose replicas differ.
  var differingTenants: [String] = []
  /// The objects whose properties and vectors were compared too.
  package internal(set) var sampled: Int = 0
  /// Those of `sampled` whose content differs although their times agree; nothing repairs them by itself.
  package internal(set) var unequalInSample: Int = 0

  /// Whether its numbers are about all objects.
  package var isWhole: Bool { hasReachedEnd && !isResumed && skippedTenants == 0 }
  /// Whether a node lacks an object, or has an outdated version of one.
  package var differs: Bool { idsDiffer || outdatedCopies > 0 }
  package var idsDiffer: Bool { missingCopies > 0 }
  package var outdatedCopies: Int { replicas.map(\.older).reduce(0, +) }

  /// How many objects would have to be written until all nodes hold all ids.
  package var missingCopies: Int {
    replicas.map { $0.lacking + $0.alone * (replicas.count - 1) }.reduce(0, +)
  }

  /// The services whose objects differ from those of the others, the farthest first.
  var oddServices: [String] {
    replicas.filter { $0.differences > 0 }.sorted { $0.differences > $1.differences }.map(\.service)
  }

  /// Where the next report begins: where this one stopped, or just before its first difference.
  var nextStart: String? { hasReachedEnd && !(isResumed && differs) ? nil : agreedUntil }

  /// What each node lacks or holds otherwise, as a part of a sentence.
  package var phrase: String {
    let bound: String = isWhole ? "" : "at least "
    let parts: [String] = replicas.flatMap { replica -> [String] in
      let phrases: [(count: Int, text: String)] = [
        (replica.lacking, "lacks \(bound)\(Phrase.count(replica.lacking, "object"))"),
        (replica.older, "has \(bound)\(Phrase.number(replica.older)) in an older version"),
        (replica.alone, "alone has \(bound)\(Phrase.count(replica.alone, "object"))"),
      ]
      return phrases.filter { $0.count > 0 }.map { "\(replica.service) \($0.text)" }
    }
    let text: String = parts.joined(separator: ", ")
    guard !differingTenants.isEmpty else { return text }
    let noun: String = differingTenants.count == 1 ? "tenant" : "tenants"
    return "\(text) (\(noun) \(differingTenants.listed(max: 3)))"
  }

  /// Adds the comparison of one tenant on the same nodes.
  mutating func add(_ other: ReplicaComparison, ofTenant tenant: String) {
    for (index, replica) in zip(replicas.indices, other.replicas) {
      replicas[index].listed += replica.listed
      replicas[index].lacking += replica.lacking
      replicas[index].older += replica.older
      replicas[index].alone += replica.alone
    }
    recentDifferences += other.recentDifferences
    if !other.hasReachedEnd { skippedTenants += 1 }
    if other.differs { differingTenants.append(tenant) }
    if !differs { agreedUntil = tenant }
  }

  mutating func add(_ difference: ReplicaDifference) {
    let holders: [Int] = difference.versions.indices.filter { difference.versions[$0] != nil }
    if holders.count == 1, replicas.count > 2 {
      replicas[holders[0]].alone += 1
      return
    }
    for (index, version) in difference.versions.enumerated() where version != difference.newest {
      if version == nil { replicas[index].lacking += 1 } else { replicas[index].older += 1 }
    }
  }

  var json: JSONValue {
    let rows: [JSONValue] = replicas.map { replica in
      let counts: [String: Int] = [
        "listed": replica.listed, "lacking": replica.lacking, "older": replica.older,
        "alone": replica.alone,
      ]
      var members: [String: JSONValue] = counts.mapValues { .number(Double($0)) }
      members["service"] = .string(replica.service)
      return .object(members)
    }
    return .object([
      "replicas": .array(rows), "resumed": .bool(isResumed), "ended": .bool(hasReachedEnd),
      "agreedUntil": .string(agreedUntil), "recentDifferences": .number(Double(recentDifferences)),
      "skippedTenants": .number(Double(skippedTenants)),
      "differingTenants": .array(differingTenants.map(JSONValue.string)),
      "sampled": .number(Double(sampled)), "unequalInSample": .number(Double(unequalInSample)),
    ])
  }
}

extension ReplicaComparison {
  private static let maxReplicas = 1000

  /// Reads `json`.
  init(_ value: JSONValue) {
    replicas = (value["replicas"]?.elements ?? []).prefix(Self.maxReplicas).map { row in
      func count(_ key: String) -> Int { Int(UInt32(clamping: row[key]?.integer ?? 0)) }
      return Replica(
        service: row["service"]?.string ?? "", listed: count("listed"), lacking: count("lacking"),
        older: count("older"), alone: count("alone"))
    }
    isResumed = value["resumed"]?.bool ?? false
    hasReachedEnd = value["ended"]?.bool ?? false
    agreedUntil = value["agreedUntil"]?.string ?? ""
    recentDifferences = value["recentDifferences"]?.integer ?? 0
    skippedTenants = value["skippedTenants"]?.integer ?? 0
    differingTenants = (value["differingTenants"]?.elements ?? []).compactMap(\.string)
    sampled = Int(UInt32(clamping: value["sampled"]?.integer ?? 0))
    unequalInSample = Int(UInt32(clamping: value["unequalInSample"]?.integer ?? 0))
  }
}

extension ClusterView {
  /// The comparison of a collection's ids; nil where only its counts are known.
  func comparison(of collection: String) -> ReplicaComparison? {
    if let saved = views.lazy.compactMap({ $0.comparisons[collection] }).first { return saved }
    guard let count = views.lazy.compactMap({ $0.equalObjects[collection] }).first else {
      return nil
    }
    let replicas = views.map { ReplicaComparison.Replica(service: $0.service, listed: count) }
    return ReplicaComparison(replicas: replicas, hasReachedEnd: true)
  }
}
