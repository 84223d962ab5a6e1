import Basics
import Findings

/// An incident as version 1 of the history stored it, in the state folder and in `workspace.json`.
package struct IncidentRecord: Equatable, Sendable, Codable {
  fileprivate struct Explanation: Equatable, Codable {
    let id: String
    let headline: String
    let line: Evidence?
    let place: String?
    let change: RecentChange?
  }

  /// One error group of the root's log.
  fileprivate struct ErrorCount: Equatable, Codable {
    let id: String
    let error: LoggedError
    let sample: Evidence
    let extent: Burst
  }

  package let root: String
  fileprivate let kind: Incident.Kind
  fileprivate let explanation: Explanation
  fileprivate let first: Timestamp
  fileprivate let last: Timestamp
  fileprivate let failures: Int
  fileprivate let size: [String]
  fileprivate let errors: [ErrorCount]
  fileprivate let activity: IntervalCounts
  fileprivate let repair: String?
  fileprivate let ending: String?

  fileprivate static let maxCount = 50
  /// The causes that version 1 stored on evidence which proves no fault.
  fileprivate static let withdrawnCauses: Set<String> = ["weaviate/count-wrong"]

  fileprivate var sighting: Sighting {
    var sighting = Sighting(of: root, first: first, last: last)
    sighting.kind = kind
    sighting.line = explanation.line
    sighting.place = explanation.place
    sighting.change = explanation.change
    sighting.statedSize = size
    sighting.statedFailures = failures
    sighting.fact = Sighting.Fact(id: explanation.id, text: explanation.headline)
    // That version blamed waiting work on any saved file, without an error that led to it.
    if explanation.id == "compose/image-outdated", [.stalled, .slow].contains(kind) {
      sighting.fact = Sighting.Fact(id: "work/\(kind)", text: "\(root) was \(kind)")
    }
    return sighting
  }

  fileprivate var log: KeptLog? {
    let groups = errors.prefix(Self.maxCount).map { error in
      let key = ErrorGroup.Key(id: error.id)
      return (group: ErrorGroup(key, error.error, sample: error.sample), extent: error.extent)
    }
    let known = Activity(errors: groups, intervals: activity)
    guard let seen = known.end else { return nil }
    let id = String(FNV.hash("\(root) \(seen)".utf8), radix: 16)
    return KeptLog(id: id, name: "", service: root, seen: seen, activity: known)
  }

  fileprivate var knownEnding: StackHistory.Ending? {
    guard let text = repair ?? ending, !text.isEmpty else { return nil }
    return StackHistory.Ending(of: root, at: last, text, isRepair: repair != nil)
  }
}

extension StackHistory {
  /// The evidence in the records of version 1: their errors, lines, changes and endings.
  package init(_ records: [IncidentRecord]) {
    self.init()
    let newest = records.suffix(IncidentRecord.maxCount).filter { record in
      !IncidentRecord.withdrawnCauses.contains(record.explanation.id)
    }
    logs = newest.compactMap(\.log)
    sightings = newest.map(\.sighting)
    endings = newest.compactMap(\.knownEnding)
    dropImplausible()
  }
}
