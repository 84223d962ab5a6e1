import Basics
import JSON
import Weaviate
import WeaviateCopy

/// What a journal knows of objects that were copied into the cluster, and were gone later.
///
/// All members are by collection.
struct VanishedObjects: Equatable, Sendable {
  /// How many are taken for deleted.
  var counts: [String: Int] = [:]
  /// The first of them, by which `verify` sees that they are back.
  var ids: [String: [String]] = [:]
  /// Some objects that have arrived, by which `verify` sees a loss after the copy.
  var samples: [String: [String]] = [:]
  /// How often the user had all objects copied again.
  var restarts: [String: Int] = [:]
  /// The collections whose vanished objects the user has called deleted.
  var accepted: [String] = []

  /// Takes in one round of a copy.
  mutating func note(_ copied: CopyReport.Collection) {
    if !copied.arrivedIDs.isEmpty { samples[copied.name] = copied.arrivedIDs }
    add(copied.deletedIDs, of: copied.name, atLeast: copied.tally.deleted)
  }

  mutating func add(_ found: [String], of collection: String, atLeast count: Int = 0) {
    let all: [String] = (ids[collection, default: []] + found).distinct()
    guard max(count, all.count) > 0 else { return }
    counts[collection] = max(count, all.count, counts[collection] ?? 0)
    ids[collection] = Array(all.prefix(CopyReport.Collection.maxDeletedIDs))
  }

  /// Forgets those of `ids` that are no longer absent.
  mutating func keep(_ absent: [String], of collection: String) {
    let returned: Int = ids[collection, default: []].count - absent.count
    let left: Int = counts[collection, default: 0] - returned
    counts[collection] = left > 0 ? left : nil
    ids[collection] = absent.isEmpty ? nil : absent
  }

  /// Makes the next copy write every object of a collection that the cluster lacks.
  mutating func restart(_ collection: String) {
    restarts[collection, default: 0] += 1
    counts[collection] = nil
    ids[collection] = nil
    samples[collection] = nil
  }

  /// Its members in the journal.
  var members: [String: JSONValue] {
    func list(_ texts: [String]) -> JSONValue { .array(texts.map(JSONValue.string)) }
    func number(_ value: Int) -> JSONValue { .number(Double(value)) }
    return [
      "deletedSince": .object(counts.mapValues(number)), "deletedIDs": .object(ids.mapValues(list)),
      "arrivedIDs": .object(samples.mapValues(list)),
      "copiedAgain": .object(restarts.mapValues(number)), "keptDeleted": list(accepted),
    ]
  }
}

extension VanishedObjects {
  init(journal: JSONValue) {
    func byCollection(_ key: String) -> [String: JSONValue] {
      (journal[key]?.members ?? [:]).filter { NodeQuery.isPlain($0.key) }
    }
    func number(_ value: JSONValue) -> Int { Int(UInt32(clamping: value.integer ?? 0)) }
    func list(_ value: JSONValue) -> [String] {
      value.elements.compactMap(\.string).filter(ReplicaDifference.isID)
    }
    counts = byCollection("deletedSince").mapValues(number)
    ids = byCollection("deletedIDs").mapValues(list)
    samples = byCollection("arrivedIDs").mapValues(list)
    restarts = byCollection("copiedAgain").mapValues(number)
    accepted = (journal["keptDeleted"]?.elements ?? []).compactMap(\.string)
  }
}
