import Diagnosis
import Findings
package import Weaviate
import WeaviateAdmin

/// What the journal of a repair tells the diagnosis.
package struct RepairEvidence: Sendable {
  let journal: RepairJournal
  private let saved: SavedResponse

  var causeID: String? { journal.causeID }
  /// The clients that wait for the end of a rebuild.
  var pausedClients: Set<String> { journal.rebuilding.isEmpty ? [] : Set(journal.clients.values) }
  /// The sentence on data that was left on purpose, with the command that serves it.
  var leftNote: String? { journal.leftNote }

  /// The progress of the repair that a project's folder has for a service, as a response.
  package static func response(project: String, service: String, read: (String) -> [UInt8]?)
    -> SavedResponse?
  {
    let path = RepairJournal.path(project: project, firstService: service)
    return read(path).flatMap { RepairJournal(String(decoding: $0, as: UTF8.self)) }
      .map { SavedResponse(.repair, text: $0.progress, service: service, source: path) }
  }

  /// Whether a file of a project's folder is the journal of a repair that has not ended.
  package static func isOpenJournal(_ name: String, read: () -> [UInt8]?) -> Bool {
    guard name.hasSuffix(RepairJournal.fileSuffix), let bytes = read() else { return false }
    return RepairJournal(String(decoding: bytes, as: UTF8.self))?.isOpen == true
  }

  /// Nil unless the responses have a journal.
  init?(_ responses: [SavedResponse]) {
    guard let saved = responses.first(where: { $0.request == .repair }),
      let journal = RepairJournal(String(decoding: saved.body, as: UTF8.self))
    else { return nil }
    (self.journal, self.saved) = (journal, saved)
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

  /// The findings with those of the journal, and without the empty starts that the repair made.
  func applied(to found: FindingSet) -> FindingSet {
    var all = found.all.filter { finding in
      guard finding.id == "weaviate/shards-emptied", journal.aside.contains(finding.service ?? "")
      else { return true }
      let start = found.finding("weaviate/raft/no-state-on-disk", about: finding.subject)?.last
      return (start?.nanoseconds ?? 0) / 1_000_000_000 > Int64(journal.ended ?? .max)
    }
    func add(_ id: String, _ severity: Severity, _ title: String, _ values: [String: [String]]) {
      all.append(
        Finding(
          id: id, kind: .api, severity: severity, title: title, subject: .service(saved.service),
          samples: [Evidence(source: saved.source, text: title)], values: values))
    }
    if !journal.rebuilding.isEmpty {
      add("weaviate/rebuild-open", .error, "A rebuild is open", [:])
    }
    if let progress {
      add(
        journal.aside.isEmpty ? "weaviate/move-open" : "weaviate/repair-open", .error,
        "A repair is open", ["progress": [progress]])
      if journal.isShared {
        add("weaviate/repair-of-shared", .neutral, "The old clusters shared a collection", [:])
      }
    } else if !(journal.losses + journal.doubtfulLosses).isEmpty {
      let values = ["loss": journal.losses, "possible-loss": journal.doubtfulLosses]
        .filter { !$0.value.isEmpty }
        .mapValues { losses in losses.prefix(5).map { "The repair noted: \($0.prefix(300))." } }
      add("weaviate/repair-with-loss", .warning, "A repair could not keep all data", values)
    }
    return FindingSet(all)
  }

  /// The services that keep their data in an open repair, and how many must run to elect one.
  ///
  /// If those that were kept turn out to differ, only the one with most collections stays.
  func kept(of services: [String], _ cluster: ClusterView, _ found: FindingSet) -> (
    services: [String], majority: Int
  )? {
    guard progress != nil, !journal.aside.isEmpty else { return nil }
    let kept = services.filter { !journal.aside.contains($0) }
    func names(_ service: String) -> Set<String>? {
      cluster.view(ofService: service)?.localCollections
    }
    guard journal.stage >= .started, Set(kept.compactMap(names)).count > 1,
      found.contains("weaviate/api/schema-differs-under-one-leader"),
      let best = kept.max(by: { names($0)?.count ?? 0 < names($1)?.count ?? 0 })
    else { return (kept, (journal.voters ?? services.count) / 2 + 1) }
    return ([best], services.count / 2 + 1)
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
