import JSON
import Weaviate

extension CollectionCopy {
  typealias Progress = (ClusterCopy.Event) -> Void

  /// Writes the objects without references; a deferred vector is added before its first object.
  func writeObjects(_ notify: Progress) throws(CopyError) {
    var expected = 0
    for stage in 0...deferredVectors.count {
      if stage > 0 { try addVector(deferredVectors[stage - 1]) }
      try forEachPartition { partition throws(CopyError) in
        if stage == 0, let source = sources(of: partition).first {
          expected += min(max(0, try OwnCount.fetch(source.server, partition) ?? 0), 1 << 40)
        }
        var reader = reader(partition)
        var writer = ObjectWriter(partition, to: target.server)
        defer { report.tally.add(writer.tally) }
        while let page = try reader.next() {
          try writer.write(page.filter { self.stage(of: $0.newest) == stage })
          let done = report.tally.read + writer.tally.read
          notify(.progress(.objects, collection: name, done: done, expected: expected))
        }
      }
    }
  }

  /// How many of the deferred vectors the target needs before it accepts an object.
  private func stage(of object: StoredObject) -> Int {
    deferredVectors.lastIndex { object.vectors[$0] != nil }.map { $0 + 1 } ?? 0
  }

  /// Writes the references, also of objects that an earlier run copied.
  func writeReferences(_ notify: Progress) throws(CopyError) {
    guard !settings.partition.references.isEmpty else { return }
    var done = 0
    try forEachPartition(followsReferences: true) { partition throws(CopyError) in
      var reader = reader(partition)
      var writer = ReferenceWriter(resolver: resolver(partition))
      defer { report.tally.add(writer.tally) }
      while let page = try reader.next() {
        try writer.write(page)
        done += page.count
        notify(.progress(.references, collection: name, done: done, expected: report.tally.read))
      }
    }
  }

  /// Reads both sides again and compares every object; each of `nodes` counts what it holds.
  func compare(countingOn nodes: [CopyServer], _ notify: Progress) throws(CopyError) {
    report.targets = nodes.map { CopyReport.Count(server: $0.base) }
    try forEachPartition(followsReferences: true) { partition throws(CopyError) in
      var reader = reader(partition)
      var comparison = ObjectComparison(resolver: resolver(partition))
      defer { report.tally.add(comparison.tally) }
      while let page = try reader.next() {
        try comparison.compare(page)
        let done = report.tally.compared + comparison.tally.compared
        notify(.progress(.comparison, collection: name, done: done, expected: report.tally.read))
      }
      if comparison.tally.compared == 0 { try expectShard(of: partition) }
      try count(partition, on: nodes)
    }
  }

  /// Counts both sides for a plan; tenants are not activated for that.
  func countForPlan(on nodes: [CopyServer]) throws(CopyError) {
    report.targets = nodes.map { CopyReport.Count(server: $0.base) }
    guard settings.schema.hasTenants else {
      return try count(settings.partition, on: report.isNew ? [] : nodes)
    }
    for index in report.sources.indices { report.sources[index].add(nil) }
  }

  private func count(_ partition: CopyPartition, on nodes: [CopyServer]) throws(CopyError) {
    let holders = sources(of: partition)
    for (index, side) in sources.enumerated() where holders.contains(where: { $0 === side }) {
      let count = try OwnCount.fetch(side.server, partition)
      report.sources[index].add(count)
    }
    for (index, node) in nodes.enumerated() {
      let count = try OwnCount.fetch(node, partition)
      report.targets[index].add(count)
    }
  }

  /// Creates the aliases of this collection; an alias that the target has is never changed.
  func writeAliases() throws(CopyError) {
    let wanted = Set(sources.flatMap { $0.aliases.collections.filter { $0.value == name }.keys })
    var failures: [String: String] = [:]
    for alias in wanted where target.aliases.collections[alias] == nil && NodeQuery.isPlain(alias) {
      let body = JSONOutput.members(["alias": .string(alias), "class": .string(name)]).line
      failures[alias] = try target.server.sendWithRetries(.post, "/v1/aliases", body).message
    }
    guard !wanted.isEmpty else { return }
    let current = try AliasList(on: target.server).collections
    for alias in wanted.sorted() where current[alias] != name {
      report.gaps.append(
        current[alias].map { "its alias \(alias) points to \($0) on the target, and stays so" }
          ?? "its alias \(alias) is not on the target: \(failures[alias] ?? "not a plain name")")
    }
  }
}
