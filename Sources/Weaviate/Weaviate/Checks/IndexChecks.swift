import Findings

/// Turns the readings of `IndexTest` into at most two findings for each node.
enum IndexChecks {
  static func findings(_ cluster: ClusterView) -> [Finding] {
    cluster.views.flatMap { view -> [Finding] in
      guard var open = view.indexes?.filter({ !$0.isComplete }) else { return [] }
      // The tests of older releases did not see a queue.
      let queued = (view.nodes ?? []).flatMap { $0.shards ?? [] }.filter(\.isIndexing)
      for index in open.indices
      where open[index].isGap && queued.contains(where: open[index].isAbout) {
        open[index].caveat = IndexReading.queueCaveat
      }
      guard open.isEmpty else {
        return finding("index-gap", .error, "gap", open.filter(\.isGap), view)
          + finding("index-unproven", .info, "note", open.filter { !$0.isGap }, view)
      }
      let title = "Search finds every object that has a vector"
      return [
        ClusterFindings.finding(
          "indexes-complete", .info, title, about: .service(view.service),
          samples: [(view.source(.indexTest), title)])
      ]
    }
  }

  private static func finding(
    _ name: String, _ severity: Severity, _ key: String, _ readings: [IndexReading],
    _ view: NodeView
  ) -> [Finding] {
    let worst = readings.sorted { $0.missing > $1.missing }.prefix(20)
    guard let first = worst.first?.sentence else { return [] }
    return [
      ClusterFindings.finding(
        name, severity, first.prefix(1).uppercased() + first.dropFirst(),
        about: .service(view.service),
        samples: worst.prefix(3).map { (view.source(.indexTest), $0.sentence) },
        values: [key: worst.map(\.sentence), "collection": Set(worst.map(\.collection)).sorted()])
    ]
  }
}
