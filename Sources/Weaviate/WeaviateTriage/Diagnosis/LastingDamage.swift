import Diagnosis
import Basics
package import Docker
import Findings
import Weaviate
import WeaviateAdmin

/// The findings about damage that no test has ruled out, also if this run has not seen it again.
struct LastingDamage {
  let found: FindingSet
  let cluster: ClusterView
  /// The `KnownDamage` of the nodes, among other records.
  let records: [SavedResponse]
  let inspections: [ContainerInspection]
  let journal: RepairJournal

  var findings: [Finding] {
    let services: [String] = cluster.expected.map(\.service)
    let logging: [String] = found.all("weaviate/storage/vector-log-cut").compactMap(\.subject?.name)
    return services.compactMap(earlierGap) + services.compactMap(olderVersion)
      + services.compactMap(unchangedLimit)
      + Set(services + logging).sorted().flatMap(untested)
      + [beyondRepair].compactMap { $0 }
  }

  private func record(of service: String) -> SavedResponse? {
    records.first { $0.request == .damage && $0.service == service }
  }

  private func damage(of service: String) -> KnownDamage? {
    record(of: service).map { KnownDamage($0.body) }
  }

  private func runStart(of service: String) -> Int {
    inspections.first { $0.service == service }?.runStart ?? 0
  }

  private func seen(_ id: String, _ service: String) -> Finding? {
    found.finding(id, about: .service(service))
  }

  private func finding(_ id: String, _ severity: Severity, _ title: String, _ service: String)
    -> Finding
  {
    Finding(
      id: id, kind: .api, severity: severity, title: title, subject: .service(service),
      samples: [Evidence(source: record(of: service)?.source ?? "api/\(service)", text: title)])
  }

  /// A sentence for each gap of any node, the largest first.
  var gapSentences: [String] {
    (cluster.views.map(\.service) + cluster.expected.map(\.service)).distinct().flatMap(gaps).sorted
    { $0.missing > $1.missing }.map { "Vector \($0.sentence)." }
  }

  /// The gaps of this test, and those of earlier ones on which it could not decide.
  private func gaps(of service: String) -> [(missing: Int, sentence: String)] {
    let current: [IndexReading] = cluster.view(ofService: service)?.indexes?.filter(\.isGap) ?? []
    return (current + earlierGaps(of: service)).distinct(by: \.name).map { gap in
      let age: String =
        current.contains(gap) ? "" : " (found by an earlier test; no test has passed since)"
      return (gap.missing, gap.sentence + age)
    }
  }

  /// The recorded gaps; a count that is merely too high shows that a gap is closed.
  private func earlierGaps(of service: String) -> [IndexReading] {
    let readings: [IndexReading] = cluster.view(ofService: service)?.indexes ?? []
    let healed: [String] = readings.filter { $0.result == .unknown(.miscounted) }.map(\.name)
    return (damage(of: service)?.gaps ?? []).filter { !healed.contains($0.name) }
  }

  private func earlierGap(of service: String) -> Finding? {
    let id = "weaviate/api/index-gap"
    let gaps: [String] = self.gaps(of: service).prefix(20).map(\.sentence)
    guard let first = gaps.first, seen(id, service) == nil,
      !earlierGaps(of: service).isEmpty
    else { return nil }
    var result = finding(id, .error, "Vector \(first)", service)
    result.values = ["gap": gaps]
    return result
  }

  /// The unknown results that leave a kill or a gap open.
  private func doubts(of service: String) -> [IndexReading] {
    let known: KnownDamage? = damage(of: service)
    let isLogCut: Bool = seen("weaviate/storage/vector-log-cut", service) != nil
    return (cluster.view(ofService: service)?.indexes ?? []).filter { reading in
      // Search has found all that the filter lists, and a damaged filter has a cause of its own.
      if [.miscounted, .unfiltered].contains(reading.result.reason) { return false }
      if isLogCut, reading.result == .unknown(.olderRelease) { return true }
      // Without a record, only a sign of a kill has brought the test about.
      return known?.isLeftOpen(by: reading) ?? (reading.result.reason != nil)
    }
  }

  private func steps(of service: String) -> [DecidingStep] {
    doubts(of: service).compactMap { DecidingStep($0, isFullTest: false) }
  }

  /// The first step towards a decision on all indexes that are in doubt.
  var decidingStep: DecidingStep { cluster.views.map(\.service).flatMap(steps).min() ?? .verify }

  /// A node that was killed, and whose indexes were not tested to the end since.
  private func untested(_ service: String) -> [Finding] {
    let view: NodeView? = cluster.view(ofService: service)
    let cut: Finding? = seen("weaviate/storage/vector-log-cut", service)
    let known: KnownDamage? = damage(of: service)
    let steps: [DecidingStep] = steps(of: service)
    let run: Int = runStart(of: service)
    let isSuspected: Bool =
      cut != nil && known?.needsTest(in: run) != false
      || known?.isSuspected == true && view?.ready == 200
    let isOpen: Bool = steps.contains { $0 != .upgrade } || view?.indexes == nil && isSuspected
    guard isOpen, !cluster.isSplit else { return [] }
    var result = finding(
      "weaviate/index-untested", .warning,
      "Its vector indexes have not been verified since it was killed or repaired",
      service)
    result.samples = cut?.samples ?? result.samples
    let advice: String = (steps.min() ?? .verify).advice(
      verify: "logtriage cluster verify", rebuild: "logtriage cluster rebuild-index --yes")
    result.values = ["advice": [advice]]
    guard steps.contains(where: \.isTakenByRebuild), found.contains("weaviate/api/whole") else {
      return [result]
    }
    let title = "A full test or a rebuild can verify the index"
    return [result, finding("weaviate/index-decidable", .neutral, title, service)]
  }

  /// A container keeps its image, so what its log says of the data's version holds while it exists.
  private func olderVersion(_ service: String) -> Finding? {
    guard let container = inspections.first(where: { $0.service == service }) else { return nil }
    let newer: String? = damage(of: service)?.newerImage
    // A kill can cut one file at the place where a newer format differs, but hardly several.
    var isLogged = false
    if let line = seen("weaviate/storage/version-from-future", service), line.count > 1,
      let last = line.last, let created = container.created
    {
      isLogged = last >= created
    }
    guard newer != nil || isLogged else { return nil }
    var result = finding(
      "weaviate/older-version-runs", .error,
      "The image is still \(container.image), which is older than the data", service)
    if let newer, seen("container/image-downgraded", service) == nil {
      result.fixes = [SettingChange(service: service, path: "image", value: newer)]
    }
    return result
  }

  /// A kill at the memory limit stands while its damage does: filling the node would kill it again.
  private func unchangedLimit(_ service: String) -> Finding? {
    guard var kill = seen("container/memory-limit-once-reached", service) else { return nil }
    let isDamaged: Bool = found.all.contains { finding in
      finding.kind == .api && finding.severity >= .error
        && [nil, service].contains(finding.service)
    }
    guard isDamaged || !gaps(of: service).isEmpty else { return nil }
    (kill.id, kill.severity) = ("container/memory-limit-reached", .error)
    return kill
  }

  /// Says that no gap is left on which `rebuild-index` would try anything.
  private var beyondRepair: Finding? {
    let gaps: [IndexReading] = cluster.views.flatMap { view in
      (view.indexes ?? []).filter(\.isGap) + earlierGaps(of: view.service)
    }
    let schema: [CollectionSchema] = cluster.views.flatMap { $0.localSchema ?? $0.schema ?? [] }
    guard !gaps.isEmpty, gaps.allSatisfy({ journal.isBeyondRepair($0, in: schema) }) else {
      return nil
    }
    return finding(
      "weaviate/index-beyond-repair", .neutral,
      "Neither a rebuild nor another replica can complete the index",
      cluster.views[0].service)
  }
}

extension ContainerEvent {
  /// Whether it may be from after a second since 1970; true without one.
  package func isAfter(second: Int?) -> Bool {
    (time?.nanoseconds ?? .max) / 1_000_000_000 > Int64(second ?? .min)
  }
}

extension ContainerInspection {
  /// The start of its latest run, in seconds since 1970.
  package var runStart: Int { Int((state.started?.nanoseconds ?? 0) / 1_000_000_000) }
}
