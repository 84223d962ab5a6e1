import Basics
import Findings

/// Turns the readings of `IndexTest` into findings.
enum IndexChecks {
  static func findings(_ cluster: ClusterView) -> [Finding] {
    cluster.views.flatMap { view -> [Finding] in
      guard var open = view.indexes?.filter({ $0.result != .passed }) else { return [] }
      // Objects that still wait in the indexing queue are no gap.
      let queued = (view.nodes ?? []).flatMap { $0.shards ?? [] }.filter(\.isIndexing)
      for index in open.indices
      where open[index].isGap && queued.contains(where: open[index].isAbout) {
        open[index].result = .unknown(.queued)
      }
      guard open.isEmpty else {
        return finding("index-gap", .error, "gap", open.filter(\.isGap), view)
          + finding("index-unproven", .info, "note", open.filter { !$0.isGap }, view)
      }
      let title = "Search finds every object that has a vector"
      return [
        Finding(
          api: "indexes-complete", title: title, about: .service(view.service),
          samples: [(view.source(.indexTest), title)])
      ]
    } + cluster.views.prefix(1).flatMap(sharedCompression) + filterGaps(cluster)
  }

  /// A fault where several vectors of a shard are compressed already, and else a note.
  private static func sharedCompression(_ view: NodeView) -> [Finding] {
    let exposed: [CollectionSchema] = (view.schema ?? []).filter { $0.compressedVectors > 1 }
    guard !exposed.isEmpty, let version = view.version, IndexSettings.sharesCodes(in: version)
    else { return [] }
    let shards: [NodeStatus.Shard] = (view.nodes ?? []).flatMap { $0.shards ?? [] }
    let compressed = Set(shards.filter(\.isCompressed).map(\.collection))
    let damaged = exposed.filter { $0.compressedGraphs > 1 && compressed.contains($0.name) }
    let names: [String] = (damaged.isEmpty ? exposed : damaged).map(\.name).sorted()
    let title: String =
      "On \(version), the compressed vectors of \(names.listed(max: 3)) can overwrite each "
      + "other, so that search finds wrong objects after a restart"
    return [
      Finding(
        api: damaged.isEmpty ? "compression-shared" : "compression-mixed", title: title,
        about: .service(view.service), samples: [(view.source(.schema), title)],
        values: damaged.isEmpty ? ["note": [title]] : ["collection": names])
    ]
  }

  /// The nodes whose filter misses objects that they store.
  private static func filterGaps(_ cluster: ClusterView) -> [Finding] {
    cluster.views.compactMap { view -> Finding? in
      let wrong: [IndexReading] = (view.indexes ?? []).filter { $0.unfiltered > 0 }
      let refillable: IndexReading? = wrong.first { hasSoundReplica($0.collection, cluster) }
      guard let reading = refillable ?? wrong.first else { return nil }
      return Finding(
        api: refillable == nil ? "filter-incomplete" : "count-wrong", about: .service(view.service),
        samples: [(view.source(.indexTest), reading.filterSentence)],
        values: [
          "counts": ["on \(view.displayName), \(reading.filterSentence)"],
          "collection": [reading.collection],
        ])
    }
  }

  private static func hasSoundReplica(_ collection: String, _ cluster: ClusterView) -> Bool {
    cluster.views.contains { view in
      let isReplicated: Bool = view.schema?.first { $0.name == collection }?.canBeRefilled ?? false
      let readings: [IndexReading] = (view.indexes ?? []).filter { $0.collection == collection }
      return isReplicated && readings.allSatisfy { $0.unfiltered == 0 }
    }
  }

  private static func finding(
    _ name: String, _ severity: Severity, _ key: String, _ readings: [IndexReading],
    _ view: NodeView
  ) -> [Finding] {
    let worst = readings.sorted { $0.missing > $1.missing }.prefix(20)
    guard let first = worst.first?.sentence else { return [] }
    return [
      Finding(
        api: name, severity: severity, title: first.prefix(1).uppercased() + first.dropFirst(),
        about: .service(view.service),
        samples: worst.prefix(3).map { (view.source(.indexTest), $0.sentence) },
        values: [key: worst.map(\.sentence), "collection": Set(worst.map(\.collection)).sorted()])
    ]
  }
}
