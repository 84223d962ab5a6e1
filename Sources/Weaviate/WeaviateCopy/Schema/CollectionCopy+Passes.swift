import JSON
import Weaviate

extension CollectionCopy {
  /// How often an object is written again while its source keeps changing it.
  private static let maxRewrites = 4

  /// Writes the objects without references; a deferred vector is added before its first object.
  func writeObjects() throws(CopyError) {
    var expected = 0
    var replacedCopies: [String] = []
    for stage in 0...deferredVectors.count {
      if stage > 0 { try addVector(deferredVectors[stage - 1]) }
      try forEachPartition { partition throws(CopyError) in
        // A tenant can be counted only while it is active, so tenants have no total.
        for source in sources where stage == 0 && partition.tenant == nil {
          expected += try OwnCount.fetch(source.server, partition) ?? 0
        }
        var reader = reader(partition)
        var writer = ObjectWriter(partition, to: replicas)
        defer { report.tally.add(writer.tally) }
        while let page = try reader.next(confirmsAbsence: false) {
          let written = try write(page.filter { self.stage(of: $0.newest) == stage }, with: &writer)
          try followChanges(of: written, reader, withReferences: false)
          let done = report.tally.read + writer.tally.read
          show(.objects, done: done, of: expected)
        }
        if replacedCopies.isEmpty { replacedCopies = writer.replacedCopies }
      }
    }
    guard !replacedCopies.isEmpty else { return }
    report.remarks.append(
      "objects that had the content of an older source were treated as its copies and replaced, "
        + "such as \(replacedCopies.joined(separator: ", "))")
  }

  /// Writes a page, and tells the ledger before and after; returns the objects that were written.
  private func write(_ page: [ObjectVersions], with writer: inout ObjectWriter) throws(CopyError)
    -> [ObjectVersions]
  {
    let page: [ObjectVersions] = try replicas.confirmRisky(page)
    try ledger?.announce(page)
    var failure: CopyError?
    do { _ = try writer.write(page) } catch { failure = error }
    let written = Set(writer.written.map(\.id))
    try ledger?.acknowledge(page.filter { $0.target != nil || written.contains($0.id) })
    if let failure { throw failure }
    return writer.written
  }

  private func show(_ pass: ClusterCopy.Pass, done: Int, of expected: Int) {
    target.server.notify(.progress(pass, collection: name, done: done, expected: expected))
  }

  /// Whether the last comparison found objects that a source added or changed after their pass.
  var isBehind: Bool {
    report.failure == nil
      && (report.tally.outdated > report.tally.failed || !report.unlisted.isEmpty)
  }

  /// Writes the objects that a source added or changed since `writeObjects`.
  func writeChanges() throws(CopyError) {
    report.tally.resetComparison(to: writingSamples ?? [])
    var done = 0
    try forEachPartition { partition throws(CopyError) in
      var reader = reader(partition)
      var writer = ObjectWriter(partition, to: replicas)
      defer { addRewrites(writer.tally) }
      while let page = try reader.next(confirmsAbsence: false) {
        try followChanges(of: write(page, with: &writer), reader, withReferences: false)
        done += page.count
        show(.objects, done: done, of: report.tally.read)
      }
    }
  }

  /// Reads the sources again behind a write, and writes what they changed before it arrived.
  private func followChanges(
    of objects: [ObjectVersions], _ reader: PartitionReader, withReferences: Bool
  ) throws(CopyError) {
    var written = objects
    for _ in 0..<Self.maxRewrites {
      let changed = try reader.changed(since: written)
      guard !changed.isEmpty else { return }
      var writer = ObjectWriter(reader.partition, to: replicas)
      written = try writer.write(replicas.confirmRisky(changed))
      addRewrites(writer.tally)
      guard withReferences else { continue }
      var references = ReferenceWriter(resolver: resolver(reader.partition), replicas: replicas)
      written += try references.write(replicas.refresh(changed))
    }
  }

  /// Counts writes of objects that may have been counted before; the comparison counts failures.
  private func addRewrites(_ tally: CopyTally) {
    var added = CopyTally(copied: tally.copied - tally.replaced, updated: tally.replaced)
    added.entries = tally.entries
    report.tally.add(added)
    if tally.copied > 0 { hasSeenChanges = true }
  }

  /// How many of the deferred vectors the target needs before it accepts an object.
  private func stage(of object: StoredObject) -> Int {
    deferredVectors.lastIndex { object.vectors[$0] != nil }.map { $0 + 1 } ?? 0
  }

  /// Writes the references, also of objects that an earlier run copied.
  func writeReferences() throws(CopyError) {
    guard !settings.partition.references.isEmpty else { return }
    var done = 0
    try forEachPartition(followsReferences: true) { partition throws(CopyError) in
      var reader = reader(partition)
      var writer = ReferenceWriter(resolver: resolver(partition), replicas: replicas)
      defer { report.tally.add(writer.tally) }
      while let page = try reader.next() {
        try followChanges(of: writer.write(page), reader, withReferences: true)
        done += page.count
        show(.references, done: done, of: report.tally.read)
      }
    }
  }

  /// Reads both sides again and compares every object; each of `nodes` counts what it holds.
  func compare(countingOn nodes: [CopyServer]) throws(CopyError) {
    report.targets = nodes.map { CopyReport.Count(server: $0.base) }
    report.sources = sources.map { CopyReport.Count(server: $0.server.base) }
    writingSamples = writingSamples ?? report.tally.entries
    replicas.forgetLayout()
    var check = ReplicaCheck(replicas, partitions: tenants.count)
    try forEachPartition(followsReferences: true) { partition throws(CopyError) in
      try check.begin(partition)
      var reader = reader(partition)
      var comparison = ObjectComparison(resolver: resolver(partition))
      defer { report.tally.add(comparison.tally) }
      while let page = try reader.next() {
        try comparison.compare(page)
        try ledger?.confirm(page)
        if partition.tenant == nil, report.arrivedIDs.isEmpty {
          let arrived: [String] = page.filter { $0.target != nil }.map(\.id)
          report.arrivedIDs = Array(arrived.prefix(CopyReport.Collection.maxArrivedIDs))
        }
        try check.check(page, from: sources(of: partition).map(\.server))
        let done = report.tally.compared + comparison.tally.compared
        show(.comparison, done: done, of: report.tally.read)
      }
      report.tally.deleted += reader.deleted
      if partition.tenant == nil { report.deletedIDs = reader.deletedIDs }
      if comparison.tally.compared == 0 { try expectShard(of: partition) }
      try countExactly(after: reader, on: nodes)
    }
    report.gaps.removeAll(where: replicaFindings.contains)
    report.remarks.removeAll(where: replicaFindings.contains)
    report.gaps += check.gaps
    report.remarks += check.remarks
    replicaFindings = check.gaps + check.remarks
  }

  /// Counts what would become of the objects that both sides have; no tenant is activated.
  func forecast() throws(CopyError) {
    let active = tenants.keys.filter { tenant in
      target.knownTenants(of: name)?.states[tenant] == .active
        && sources.allSatisfy { $0.knownTenants(of: name)?.states[tenant] != .inactive }
    }
    var tally = CopyTally()
    var obstacle: String?
    var partition = partition
    for tenant in settings.schema.hasTenants ? active.map(Optional.some) : [nil] {
      partition.tenant = tenant
      guard try OwnCount.fetch(target.server, partition) != 0 else { continue }
      var reader = reader(partition)
      while let page = try reader.next(confirmsAbsence: false) {
        let others = page.filter { $0.target != nil && !$0.hasValues }
        tally.replaced += others.count(where: \.isReplaceable)
        tally.kept += others.count { !$0.isReplaceable }
        for object in page where obstacle == nil {
          if try replicas.isRisky(object) { obstacle = try replicas.obstacle(in: partition) }
        }
      }
    }
    report.forecast = tally
    if let obstacle { report.gaps.append(obstacle) }
    let known = target.knownTenants(of: name)?.states ?? [:]
    if tenants.keys.count(where: { known[$0] != nil }) > active.count {
      report.remarks.append("inactive tenants were not read; their older objects are replaced too")
    }
  }

  /// Counts both sides for a plan; tenants are not activated for that.
  func countForPlan(on nodes: [CopyServer]) throws(CopyError) {
    report.targets = nodes.map { CopyReport.Count(server: $0.base) }
    let hasTenants: Bool = settings.schema.hasTenants
    for (index, side) in sources.enumerated() {
      let count: Int? = hasTenants ? nil : try OwnCount.fetch(side.server, partition)
      report.sources[index].add(count)
    }
    for (index, node) in nodes.enumerated() where !hasTenants && !report.isNew {
      let count: Int? = try OwnCount.fetch(node, partition)
      report.targets[index].add(count)
    }
  }

  /// Counts both sides by their ids, when a reader has reached its end.
  private func countExactly(after reader: PartitionReader, on nodes: [CopyServer]) throws(CopyError)
  {
    for (index, side) in sources.enumerated() {
      guard let listed = reader.listed(by: side.server) else { continue }
      let held: Int = try OwnCount.held(side.server, reader.partition, listed: listed)
      report.sources[index].add(held)
      report.sources[index].unlisted += held - listed
    }
    for (index, node) in nodes.enumerated() {
      var count: Int? = OwnCount.listed(node, reader.partition)
      if count == nil, try OwnCount.fetch(node, reader.partition) == 0 { count = 0 }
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
