import Basics
import Findings

/// Turns the readings of `IndexTest` into at most two findings for each node.
enum IndexChecks {
  static func findings(_ cluster: ClusterView) -> [Finding] {
    cluster.views.flatMap { view -> [Finding] in
      guard var open = view.indexes?.filter({ $0.result != .passed }) else { return [] }
      // The tests of older releases did not see a queue.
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
    } + cluster.views.prefix(1).flatMap(sharedCompression)
  }

  /// These releases keep the codes of all named vectors in one bucket (`weaviate/weaviate #9240`).
  private static func sharedCompression(_ view: NodeView) -> [Finding] {
    let names: [String] = (view.schema ?? []).filter { $0.compressedVectors > 1 }.map(\.name)
    guard !names.isEmpty, let version = view.version,
      VersionRange("<1.32.8")?.admits(version) == true
    else { return [] }
    let title: String =
      "On \(version), the compressed vectors of \(names.sorted().listed(max: 3)) can overwrite each "
      + "other, so that search finds wrong objects after a restart"
    return [
      Finding(
        api: "compression-shared", title: title, about: .service(view.service),
        samples: [(view.source(.schema), title)], values: ["note": [title]])
    ]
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
