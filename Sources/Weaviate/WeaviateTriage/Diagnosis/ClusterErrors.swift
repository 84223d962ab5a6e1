import Basics
import Diagnosis
import Docker
import Findings
import Intake
import StackModel
import Weaviate

/// Relates Weaviate's logged errors to its schema, its settings and its history.
enum ClusterErrors {
  static let timedOutID: String = "weaviate/starts-timed-out"
  /// Half of the default of RAFT_BOOTSTRAP_TIMEOUT.
  private static let shortTimeoutSeconds = 300.0

  /// The schema facts and the settings that belong to logged errors.
  static func linked(
    to findings: [Finding], _ cluster: ClusterView, _ evidence: StackEvidence, _ model: Stack
  ) -> [Finding] {
    let needs = CollectionNeeds(cluster, logged: FindingSet(findings))?.findings ?? []
    let logged = FindingSet(findings + needs)
    let hasSettings: Bool = evidence.project?.weaviateClusters.isEmpty == false
    let settings: [Finding] =
      hasSettings ? WeaviateErrorSettings(model, logged: logged).findings : []
    return needs + settings
      + timedOutStarts(logged, cluster, settings: hasSettings ? settings : nil)
  }

  /// The finding that no node is missing for another reason than a short timeout of its start.
  ///
  /// Without the settings, the time from a start to its exit shows that the timeout is short.
  private static func timedOutStarts(
    _ logged: FindingSet, _ cluster: ClusterView, settings: [Finding]?
  ) -> [Finding] {
    let exits: [Finding] = ["bootstrap-timeout", "rejoin-timeout"].flatMap { name in
      logged.all("weaviate/raft/\(name)")
    }
    func isEarly(_ exit: Finding) -> Bool {
      let start: Timestamp? = logged.finding("weaviate/raft/starting", about: exit.subject)?.last
      guard exit.id == "weaviate/raft/rejoin-timeout", let start, let end = exit.last else {
        return false
      }
      return (0..<shortTimeoutSeconds).contains(end.seconds(since: start))
    }
    let isShort: Bool =
      settings?.contains { $0.id == "compose/weaviate/for-error/bootstrap-timeout" }
      ?? exits.contains(where: isEarly)
    let services: [String?] = exits.map(\.service)
    let others: [ExpectedNode] = cluster.expected.filter { !services.contains($0.service) }
    guard isShort, cluster.expected.count > 1, 2 * others.count < cluster.expected.count,
      others.allSatisfy({ $0.isRunning == true }),
      !logged.contains("weaviate/api/voters-without-service")
    else { return [] }
    return [
      Finding(
        id: timedOutID, kind: .log, severity: .neutral,
        title: "Most nodes exit at the timeout of their start",
        samples: exits.compactMap(\.samples.last))
    ]
  }

  /// The finding that a node with a damaged RAFT store has no peer, by the stack and by its own log.
  static func onlyNode(_ layout: ClusterLayout, _ findings: FindingSet) -> [Finding] {
    guard layout.expected.count <= 1 else { return [] }
    return findings.all("weaviate/raft/store-corrupt").compactMap { damage in
      findings.finding("weaviate/raft/configured-alone", about: damage.subject).map { alone in
        Finding(
          id: "weaviate/only-node", kind: .log, severity: .neutral, title: "It has no peer",
          subject: damage.subject, samples: alone.samples)
      }
    }
  }

  /// The refusals of a replication factor that no node's return has ended.
  static func lastingRefusals(_ findings: FindingSet, _ cluster: ClusterView) -> [String] {
    let aboveNodes = "weaviate/replication/factor-above-nodes"
    let wanted: Int = findings.all(aboveNodes).numbers("want").max() ?? 0
    return [
      "weaviate/replication/factor-below-minimum", "weaviate/replication/factor-above-maximum",
    ]
      + (wanted > cluster.listedNames.count ? [aboveNodes] : [])
  }

  /// The findings without the data paths of nodes that never started, because of quotes in values.
  ///
  /// A path with quotes lies on no volume, and such a container holds nothing to be saved.
  static func withoutUnusedDataPaths(_ findings: FindingSet, _ evidence: StackEvidence)
    -> FindingSet
  {
    guard let project = evidence.project, findings.contains("compose/quotes-in-value") else {
      return findings
    }
    let refused = WeaviateErrorSettings(project, logged: findings, readFile: evidence.readFile)
      .quotedValues.filter { $0.values["object"]?.contains("PERSISTENCE_DATA_PATH") == true }
      .compactMap(\.subject)
      .filter { findings.finding("weaviate/startup/serving", about: $0) == nil }
    return FindingSet(
      findings.all.filter {
        $0.id != "compose/weaviate/data-path-not-on-volume"
          || $0.subject.map(refused.contains) != true
      })
  }

  /// The findings without the loss of a node whose old data a repair opened after its empty start.
  ///
  /// The events show that where a bundle has no journal.
  static func withoutDataSetAside(_ findings: FindingSet, _ engine: EngineRecords) -> FindingSet {
    FindingSet(
      findings.all.filter { finding in
        guard finding.id == "weaviate/shards-emptied", let service = finding.service,
          let start = findings.finding("weaviate/raft/no-state-on-disk", about: finding.subject)?
            .last
        else { return true }
        return !engine.events.values.contains {
          $0.name.hasSuffix("-before-repair-\(service)") && start < $0.time ?? start
        }
      })
  }

  /// The findings without downgrades that touched no data, and with those that were reverted.
  static func correctingDowngrades(
    _ findings: FindingSet, _ engine: EngineRecords, records: [SavedResponse]
  ) -> FindingSet {
    var dataSince: [String: Int] = [:]
    for record in records where record.request == .damage {
      dataSince[record.service] = KnownDamage(record.body).dataSince
    }
    // The events may begin after the start of the first version, and then only its end names it.
    let runs: [ContainerEvent] = engine.events.values.filter { event in
      ["start", "die"].contains(event.action) && Product.family(ofImage: event.image) == "weaviate"
        && event.isAfter(second: dataSince[event.service])
    }
    func predatesCurrentData(_ finding: Finding) -> Bool {
      guard finding.id == "container/image-downgraded", let service = finding.service,
        dataSince[service] != nil
      else { return false }
      return !runs.contains { $0.service == service && $0.image == finding.fixes.first?.value }
    }
    let kept = findings.all.filter {
      !isDowngradeOnEmptyVolume($0, findings) && !predatesCurrentData($0)
    }
    return FindingSet(kept + revertedDowngrades(among: runs, engine))
  }

  /// Nodes that ran an older minor version between two newer ones.
  private static func revertedDowngrades(among runs: [ContainerEvent], _ engine: EngineRecords)
    -> [Finding]
  {
    Dictionary(grouping: runs, by: \.service).compactMap { service, events in
      let minors = events.compactMap { event in
        ImageReference(event.image).version?.split(separator: ".").dropFirst().first
          .flatMap { Int($0) }
      }
      guard let current = minors.last,
        let (_, older) = zip(minors, minors.dropFirst()).first(where: { $1 < $0 && $1 < current })
      else { return nil }
      return Finding(
        id: "weaviate/downgrade-reverted", kind: .container, severity: .info,
        title: "It ran the older version 1.\(older) for a while", subject: .service(service),
        samples: [
          Evidence(source: engine.events.source, text: "\(service) started with 1.\(older)")
        ])
    }
  }

  /// Whether the older version found no RAFT state, and so no data of the newer one.
  private static func isDowngradeOnEmptyVolume(_ finding: Finding, _ findings: FindingSet) -> Bool {
    guard finding.id == "container/image-downgraded", let replaced = finding.last,
      let start = findings.finding("weaviate/raft/no-state-on-disk", about: finding.subject)?.last
    else { return false }
    // Weaviate logs whole seconds.
    return start.seconds(since: replaced) > -1
  }
}
