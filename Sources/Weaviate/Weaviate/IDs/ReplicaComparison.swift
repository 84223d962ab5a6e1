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
  }

  package internal(set) var replicas: [Replica]
  /// Whether it went on from an earlier comparison, and so has left out the first ids.
  var isResumed: Bool = false
  package internal(set) var hasReachedEnd: Bool = false
  /// The id up to which no node lacks an object.
  var agreedUntil: String = ""

  /// Whether its numbers are about all objects.
  package var isWhole: Bool { hasReachedEnd && !isResumed }
  package var idsDiffer: Bool { missingCopies > 0 }
  package var outdatedCopies: Int { replicas.map(\.older).reduce(0, +) }

  /// How many objects would have to be written until all nodes hold all ids.
  package var missingCopies: Int {
    replicas.map { $0.lacking + $0.alone * (replicas.count - 1) }.reduce(0, +)
  }

  /// The services whose ids differ from those of the others, the farthest first.
  var oddServices: [String] {
    replicas.filter { $0.lacking + $0.alone > 0 }
      .sorted { $0.lacking + $0.alone > $1.lacking + $1.alone }.map(\.service)
  }

  /// Where the next report begins: where this one stopped, or just before its first difference.
  var nextStart: String? { isWhole || hasReachedEnd && !idsDiffer ? nil : agreedUntil }

  /// What each node lacks or holds otherwise, as a part of a sentence.
  package var phrase: String {
    let bound: String = isWhole ? "" : "at least "
    return replicas.flatMap { replica -> [String] in
      let phrases: [(count: Int, text: String)] = [
        (replica.lacking, "lacks \(bound)\(Phrase.count(replica.lacking, "object"))"),
        (replica.older, "has \(bound)\(Phrase.number(replica.older)) in an older version"),
        (replica.alone, "alone has \(bound)\(Phrase.count(replica.alone, "object"))"),
      ]
      return phrases.filter { $0.count > 0 }.map { "\(replica.service) \($0.text)" }
    }.joined(separator: ", ")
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
      "agreedUntil": .string(agreedUntil),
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
