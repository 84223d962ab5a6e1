import Basics
import JSON
import Diagnosis
import Findings
package import Weaviate
import WeaviateAdmin

/// What the journal of a repair, or its mark in the volumes, tells the diagnosis.
package struct RepairEvidence: Sendable {
  let journal: RepairJournal
  private let saved: SavedResponse
  /// The name of a journal that exists and cannot be read; a repair may be open then.
  private let unreadable: String?

  static let fillID: String = "weaviate/fill-open"

  var causeID: String? { unreadable == nil ? journal.causeID : "weaviate/journal-unreadable" }
  /// The clients that a repair has stopped, and that only its end may start.
  var pausedClients: Set<String> {
    journal.isOpen && !waitsForEnd ? [] : Set(journal.clients.values)
  }
  private var waitsForEnd: Bool { !journal.rebuilding.isEmpty || journal.awaitsAccess }

  /// The progress in a journal, or the fact that it cannot be read, as a response.
  package static func response(of bytes: [UInt8], named name: String, service: String)
    -> SavedResponse
  {
    let text: String =
      RepairJournal(String(decoding: bytes, as: UTF8.self))?.progress
      ?? JSONValue.object(["unreadable": .string(name)]).line
    return SavedResponse(.repair, text: text, service: service, source: name)
  }

  /// The progress in the mark of old data as a response; an empty object if it has none.
  package static func response(ofMark bytes: [UInt8], service: String) -> SavedResponse {
    let text: String = RepairJournal(String(decoding: bytes, as: UTF8.self))?.progress ?? "{}"
    return SavedResponse(.oldData, text: text, service: service, source: RepairMark.progress)
  }

  /// The services with old data for which neither a mark nor a journal accounts.
  static func unmarked(in records: [SavedResponse]) -> [String] {
    let journals = records.filter { $0.request == .repair }.map { Self(saved: $0).journal }
    let accounted: [String] = journals.filter { $0.stage != .none }.flatMap(\.aside)
    return records.filter { $0.request == .oldData && Self(saved: $0).journal.stage == .none }
      .map(\.service).filter { !accounted.contains($0) }.sorted()
  }

  /// The record that counts: an open repair before any other; nil without a journal or a mark.
  init?(_ records: [SavedResponse]) {
    let journals: [Self] = records.filter { $0.request == .repair }.map(Self.init(saved:))
    let marks: [Self] = records.filter { $0.request == .oldData }.map(Self.init(saved:))
    let all: [Self] = journals + marks.filter { $0.journal.stage != .none }
    let current: [Self] = all.filter { record in !all.contains { $0.supersedes(record) } }
    guard let chosen = current.first(where: \.journal.isOpen) ?? current.first else { return nil }
    self = chosen
  }

  /// Whether it is a later record about the same nodes; a project can have several clusters.
  private func supersedes(_ other: Self) -> Bool {
    let hasNothingOpen: Bool = other.causeID == nil && other.journal.rebuilding.isEmpty
    return journal.revision > other.journal.revision
      && (hasNothingOpen || journal.aside.contains(where: other.journal.aside.contains))
  }

  private init(saved: SavedResponse) {
    self.saved = saved
    journal = RepairJournal(String(decoding: saved.body, as: UTF8.self)) ?? RepairJournal()
    unreadable = JSONValue(saved.body)?["unreadable"]?.string
  }

  /// How far the open repair has come, as a sentence; nil without one.
  var progress: String? {
    guard !journal.aside.isEmpty else {
      return journal.isOpen
        ? "Data is saved in archives, and not yet verified on the volumes." : nil
    }
    let data = "The data of \(journal.aside.joined(separator: ", "))"
    return switch journal.stage {
    case .none, .finished: nil
    case .listed: "\(data) is listed, and not yet set aside."
    case .stopped: "\(data) is being set aside; a folder before-repair may hold its only copy."
    case .moved: "\(data) is set aside, and the nodes have to be started in order."
    case .started: "\(data) is set aside, and not yet copied back."
    case .recovered: "\(data) is copied back, and not yet verified."
    }
  }

  /// Whether the repair was finished after a time.
  func hasEnded(after time: Timestamp?) -> Bool {
    guard let time, let ended = journal.ended else { return false }
    return time.nanoseconds / 1_000_000_000 <= Int64(ended)
  }

  /// The findings with those of the journal, and without the empty starts that the repair made.
  func applied(to found: FindingSet) -> FindingSet {
    var all = found.all.filter { finding in
      guard finding.id == "weaviate/shards-emptied", journal.aside.contains(finding.service ?? "")
      else { return true }
      let start = found.finding("weaviate/raft/no-state-on-disk", about: finding.subject)?.last
      return (start?.nanoseconds ?? 0) / 1_000_000_000 > Int64(journal.ended ?? .max)
    }
    // A journal is named after the first node, whichever has lost data.
    let emptied: Subject? =
      journal.isOpen ? nil : all.first { $0.id == "weaviate/shards-emptied" }?.subject
    func add(_ id: String, _ severity: Severity, _ title: String, _ values: [String: [String]]) {
      all.append(
        Finding(
          id: id, kind: .api, severity: severity, title: title,
          subject: emptied ?? .service(saved.service),
          samples: [Evidence(source: saved.source, text: title)], values: values))
    }
    if let unreadable {
      let stem: String = unreadable.replacing(RepairJournal.fileSuffix, with: "")
      add("weaviate/repair-unknown", .error, "\(unreadable) cannot be read", ["repair": [stem]])
    }
    if !journal.rebuilding.isEmpty {
      add("weaviate/rebuild-open", .error, "An index rebuild is unfinished", [:])
    }
    if let progress {
      add(
        journal.aside.isEmpty ? "weaviate/move-open" : "weaviate/repair-open", .error,
        "A repair is unfinished", ["progress": [progress]])
      if journal.isShared {
        add("weaviate/repair-of-shared", .neutral, "The old clusters shared a collection", [:])
      }
    } else if !(journal.losses + journal.doubtfulLosses).isEmpty {
      let values = ["loss": journal.losses, "possible-loss": journal.doubtfulLosses]
        .filter { !$0.value.isEmpty }
        .mapValues { losses in losses.prefix(5).map { "The journal notes: \($0.prefix(300))." } }
      add(
        "weaviate/repair-with-loss", .warning, "The last check of the cluster found data missing",
        values)
    }
    return FindingSet(all)
  }

  /// A finding for each client that a finished repair still holds back.
  func heldClients(running: Set<String>) -> [Finding] {
    guard journal.awaitsAccess, !journal.isOpen else { return [] }
    let phrases: [Substring] = journal.awaited.prefix(5).map { $0.prefix(300) }
    let reason: String =
      phrases.isEmpty
      ? "users, roles or aliases have not been restored" : phrases.joined(separator: "; ")
    return pausedClients.subtracting(running).sorted().map { client in
      Finding(
        id: "weaviate/client-held", kind: .api, severity: .error,
        title: "A cluster repair has left this client stopped", subject: .service(client),
        samples: [Evidence(source: saved.source, text: reason)], values: ["reason": [reason]])
    }
  }

  /// What the stopped clients wait for, if their reads could undo deletes; else nil.
  func clientNote(running: Set<String>) -> String? {
    let stopped: [String] = pausedClients.subtracting(running).sorted()
    guard !stopped.isEmpty, let end = journal.awaitedByClients else { return nil }
    return "The clients (\(stopped.listed(max: 3))) stay stopped until \(end)."
  }

  /// The finding that a repair of replicas was begun, and has not put back what it changed.
  ///
  /// Clients that were started by hand leave it open only while the replicas differ.
  func unfinishedFill(running: Set<String>, replicasDiffer: Bool, hasLeader: Bool) -> [Finding] {
    // Until the quorum is back, its loss is the fault, and no repair of replicas can run.
    guard !journal.isOpen, !waitsForEnd, hasLeader || !journal.isStarting else { return [] }
    let stopped: [String] = pausedClients.subtracting(running).sorted()
    // A strategy that only waits for inactive tenants does no harm, and has its own warning.
    let isChanged: Bool =
      journal.isStarting || journal.hasUncheckedCollection
      || replicasDiffer && journal.deletionStrategyNote != nil
    guard !stopped.isEmpty || isChanged || replicasDiffer && !pausedClients.isEmpty else {
      return []
    }
    let title: String =
      stopped.isEmpty
      ? "The repair was interrupted, or has left deletes undecided"
      : "The repair has stopped its clients, and not started them again"
    return (stopped.isEmpty ? [saved.service] : stopped).map { service in
      Finding(
        id: Self.fillID, kind: .api, severity: .error, title: title, subject: .service(service),
        samples: [Evidence(source: saved.source, text: title)])
    }
  }

  /// The services that keep their data in an open repair, and the names of their voters.
  ///
  /// If those that were kept turn out to differ, only the one with most collections stays.
  func kept(of services: [String], _ cluster: ClusterView, _ found: FindingSet) -> (
    services: [String], voters: [String]
  )? {
    guard progress != nil, !journal.aside.isEmpty else { return nil }
    let kept = services.filter { !journal.aside.contains($0) }
    func names(_ service: String) -> Set<String>? {
      cluster.view(ofService: service)?.localCollections
    }
    guard journal.stage >= .started, Set(kept.compactMap(names)).count > 1,
      found.contains("weaviate/api/schema-differs-under-one-leader"),
      let best = kept.max(by: { names($0)?.count ?? 0 < names($1)?.count ?? 0 })
    else { return (kept, journal.voters) }
    return ([best], cluster.expectedNames)
  }

  /// A remedy that goes on with a repair, to which that repair's own edits are no obstacle.
  func permitted(_ remedy: Remedy) -> Remedy {
    var remedy = remedy
    for index in remedy.steps.indices where remedy.cause == causeID {
      remedy.steps[index].operations.removeAll { $0.action != .verify }
    }
    return remedy
  }
}
