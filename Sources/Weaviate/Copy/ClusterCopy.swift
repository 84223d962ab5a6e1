/// Brings what one node holds into a cluster: settings, tenants, and objects with ids and vectors.
///
/// It only adds: nothing is deleted, and an object that the cluster has with the same or a newer
/// time is left alone, so it can be run again at any time and goes on where it stopped.
package struct ClusterCopy: Sendable {
  /// The node that is read, without a slash at the end.
  package var from: String
  /// Nodes of the cluster: the first is written through, all are asked what they hold in the end.
  package var to: [String]
  /// The collections to copy; empty for all.
  package var collections: [String] = []
  package var bearer: String?
  /// Seconds for one answer.
  package var answerTime = 120.0
  /// Seconds that a server may be away before the copy ends.
  package var outageTime = 180.0

  private let transport: any NodeTransport
  private let rest: @Sendable (Double) -> Void
  private let isInterrupted: @Sendable () -> Bool

  /// What is told while it runs.
  package enum News: Sendable {
    case collection(CopyReport.Collection)
    /// Why nothing moves.
    case waiting(String)
  }

  package init(
    from: String, to: [String], transport: any NodeTransport,
    rest: @escaping @Sendable (Double) -> Void,
    isInterrupted: @escaping @Sendable () -> Bool = { false }
  ) {
    self.from = from
    self.to = to
    self.transport = transport
    self.rest = rest
    self.isInterrupted = isInterrupted
  }

  // MARK: Running

  /// Tells what `run` would do; nothing is changed.
  package func plan() -> CopyReport {
    var report = CopyReport(isPlan: true)
    do throws(CopyStop) {
      let sides = try Sides(self) { _ in }
      for settings in sides.chosen {
        try report.collections.append(sides.outlook(settings))
      }
      report.collections += sides.unknown
    } catch {
      report.stopped = error.words
    }
    return report
  }

  /// Copies; `tell` hears how far it is.
  package func run(_ tell: @escaping @Sendable (News) -> Void) -> CopyReport {
    var report = CopyReport()
    do throws(CopyStop) {
      let sides = try Sides(self, tell)
      report.collections = sides.unknown
      let refusals = try sides.makeCollections()
      for settings in sides.chosen {
        var copy = CollectionCopy(settings, from: sides.source, to: sides.targets) {
          tell(.collection($0))
        }
        var end: CopyStop?
        var refusal = refusals[settings.name]
        if refusal == nil {
          do throws(CopyStop) {
            try copy.run()
          } catch {
            refusal = error.isPartial ? error.words : "not finished"
            if !error.isPartial { end = error }
          }
        }
        var result = copy.report
        result.isNew = sides.existing[settings.name] == nil
        result.refusal = refusal
        report.collections.append(result)
        if let end { throw end }
      }
    } catch {
      report.stopped = error.words
    }
    return report
  }

  fileprivate func server(
    _ base: String, _ tell: @escaping @Sendable (News) -> Void
  ) throws(CopyStop) -> CopyServer {
    let patience = CopyServer.Patience(
      answer: answerTime, outage: outageTime, rest: rest, isInterrupted: isInterrupted,
      tell: { tell(.waiting($0)) })
    return CopyServer(base: base, bearer: bearer, transport: transport, patience: patience)
      .withoutUselessKey()
  }
}

/// Both sides of a copy, with the collections that they have.
private struct Sides {
  let source: CopyServer
  let targets: [CopyServer]
  /// What is to be copied, by name.
  let chosen: [CollectionSettings]
  /// What was asked for and cannot be copied at all.
  let unknown: [CopyReport.Collection]
  /// What the target has already.
  let existing: [String: CollectionSettings]
  let aliases: AliasList

  init(_ copy: ClusterCopy, _ tell: @escaping @Sendable (ClusterCopy.News) -> Void)
    throws(CopyStop)
  {
    source = try copy.server(copy.from, tell)
    var targets: [CopyServer] = []
    for base in copy.to { try targets.append(copy.server(base, tell)) }
    self.targets = targets
    // What the node itself holds: it may be alone, without a leader to ask.
    let here = try Self.collections(source, headers: ["consistency: false"])
    var there: [CollectionSettings] = []
    for (place, server) in targets.enumerated() {
      let list = try Self.collections(server, headers: [])
      if place == 0 { there = list }
    }
    existing = Dictionary(there.map { ($0.name, $0) }) { first, _ in first }
    aliases = try AliasList(on: targets[0])
    let wanted = copy.collections.isEmpty ? here.map(\.name) : copy.collections
    chosen = here.filter { wanted.contains($0.name) && NodeInquiry.isPlain($0.name) }
      .sorted { $0.name < $1.name }
    let names = here.map(\.name).sorted().prefix(20).joined(separator: ", ")
    let found = Set(chosen.map(\.name))
    unknown = Set(wanted).subtracting(found).sorted().map { name in
      var report = CopyReport.Collection(name: name, targets: copy.to)
      report.refusal =
        "\(copy.from) has no collection of this name; it has \(names.isEmpty ? "none" : names)"
      return report
    }
  }

  private static func collections(
    _ server: CopyServer, headers: [String]
  ) throws(CopyStop) -> [CollectionSettings] {
    let reply = try server.greet("/v1/schema", headers: headers)
    guard let list = CollectionSettings.all(reply.body) else {
      throw CopyStop(words: "\(server.base) does not answer as Weaviate does")
    }
    return list
  }

  // MARK: Looking ahead

  /// What there is to copy of a collection.
  func outlook(_ settings: CollectionSettings) throws(CopyStop) -> CopyReport.Collection {
    var report = CopyReport.Collection(name: settings.name, targets: targets.map(\.base))
    report.isNew = existing[settings.name] == nil
    report.refusal =
      existing[settings.name].flatMap(settings.conflict) ?? aliases.conflict(with: settings.name)
    guard !settings.schema.hasTenants else {
      report.source.isWhole = false
      return report
    }
    let place = CopyPlace(collection: settings.name)
    try report.source.add(OwnCount.ask(source, place))
    for (index, server) in targets.enumerated() {
      try report.targets[index].count.add(report.isNew ? 0 : OwnCount.ask(server, place))
    }
    return report
  }

  // MARK: Making collections

  /// Makes what is missing; gives why a collection cannot take its objects.
  ///
  /// First all collections, then the properties: one may refer to a collection that comes later.
  func makeCollections() throws(CopyStop) -> [String: String] {
    var refusals: [String: String] = [:]
    for settings in chosen {
      if let other = existing[settings.name] {
        refusals[settings.name] = settings.conflict(with: other)
      } else if let conflict = aliases.conflict(with: settings.name) {
        refusals[settings.name] = conflict
      } else {
        refusals[settings.name] = try make("/v1/schema", settings.creation)
      }
    }
    // "Already exists" is also the answer for an alias that the key may not list.
    let created = Set(try Self.collections(targets[0], headers: []).map(\.name))
    for settings in chosen where refusals[settings.name] == nil && !created.contains(settings.name)
    {
      refusals[settings.name] = "on the target, an alias or a similar collection has this name"
    }
    for settings in chosen where refusals[settings.name] == nil {
      let made = CollectionSettings(settings.creation)
      for property in settings.properties(missingIn: existing[settings.name] ?? made) {
        guard let words = try make("/v1/schema/\(settings.name)/properties", property.text) else {
          continue
        }
        refusals[settings.name] = "its property \(property.name) cannot be made: \(words)"
      }
    }
    return refusals
  }

  /// Gives the server's words where it refuses.
  private func make(_ path: String, _ text: String) throws(CopyStop) -> String? {
    var wait = CopyServer.Wait()
    while true {
      let reply = try targets[0].send(.post, path, text)
      // An earlier try may have arrived although its answer was lost.
      if reply.status == 200 || reply.message.contains("already exists") { return nil }
      guard CopyServer.isAway(reply) else { return reply.message }
      try targets[0].pause(&wait, reply.message)
    }
  }
}
