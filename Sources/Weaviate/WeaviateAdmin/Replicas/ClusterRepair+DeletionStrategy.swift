import Basics
import JSON
import Weaviate

/// The values of a collection's `deletionStrategy` that a repair sets.
enum DeletionStrategy {
  /// A read of an object that only some replicas have deleted fails, and changes nothing.
  static let manual: String = "NoAutomatedResolution"
  /// The later change wins; a REST batch delete has no time, so it always loses.
  static let timeBased: String = "TimeBasedResolution"

  /// Whether the server decides conflicts by itself, which can undo a delete or a later write.
  static func isAutomatic(_ strategy: String?) -> Bool { ![nil, "", manual].contains(strategy) }
}

/// Changing the deletion strategy for the duration of a repair.
extension ClusterRepair {
  /// The time that each change of the strategy got on real servers.
  private static let schemaChangeSeconds = 3.0
  /// Older nodes keep the strategy that they had at their start, whatever their schema shows.
  private static let firstReleaseWithLiveStrategy: [Int] = [1, 28, 5]

  /// Whether all nodes follow a changed strategy without a restart; nil if a version is unknown.
  func appliesStrategyAtOnce() throws -> Bool? {
    let releases: [[Int]] = try nodes.map { node in
      let version: String = JSONValue(try send(node, "/v1/meta").body)?["version"]?.string ?? ""
      return version.split(separator: ".").compactMap { Int($0.prefix(while: \.isNumber)) }
    }
    let isOld: Bool = releases.contains { release in
      !release.isEmpty && release.lexicographicallyPrecedes(Self.firstReleaseWithLiveStrategy)
    }
    if isOld { return false }
    return releases.contains([]) ? nil : true
  }

  /// Keeps the server from undoing the deletes that these nodes have missed, before they start.
  ///
  /// It does nothing unless one of them is down while the others can change the schema.
  func protectFromMissedDeletes(starting started: [RepairNode]) throws {
    let ready: [RepairNode] = try nodes.filter { try isReady($0) }
    let down: [RepairNode] = started.filter { !ready.contains($0) }
    guard !down.isEmpty, nodes.count > 1, try !journal().isOpen else { return }
    guard let node = ready.first else {
      guard try Set(nodes.map(isRunning)).count > 1 else { return }
      return host.log(
        "warning: no node is ready to change the deletionStrategy, so deletes that a stopped node "
          + "has missed may be undone; run `\(command("fill --read --yes"))` right after the start")
    }
    let exposed: [CollectionSchema]
    do {
      guard try leaders(of: ready).count < 2 else { return }
      exposed = try collections(on: node).filter { collection in
        collection.factor > 1 && DeletionStrategy.isAutomatic(collection.deletionStrategy)
      }
    } catch RepairError.failed(let reason, _), RepairError.refused(_, let reason, _) {
      return host.log("warning: the deletes that \(down.list) missed may be undone: \(reason)")
    }
    for collection in exposed {
      do {
        try setDeletionStrategy(DeletionStrategy.manual, of: collection.name, awaiting: ready)
      } catch RepairError.failed(let reason, _) {
        throw RepairError.failed(
          "\(collection.name) cannot be protected from missed deletes: \(reason)",
          next: "Run {command} again. If no client deleted objects while \(down.list) was down, "
            + "`\(startCommand(down.services))` is safe too")
      }
    }
    guard !exposed.isEmpty else { return }
    host.log(
      "the server cannot undo missed deletes now; once all nodes are ready, "
        + "`\(command("fill --read --yes"))` resolves them, and restores the deletionStrategy")
  }

  /// Sets the strategy; the journal gets the original one first, so that no interruption loses it.
  func setDeletionStrategy(_ strategy: String, of name: String, awaiting: [RepairNode]? = nil)
    throws
  {
    let node: RepairNode = try readyNode()
    guard
      let current = try collections(on: node).first(where: { $0.name == name })?.deletionStrategy
    else { return }
    if current != strategy {
      let changed: String = try settingsText(of: name, on: node).replacing(
        #""deletionStrategy":"\#(current)""#, with: #""deletionStrategy":"\#(strategy)""#)
      let earlier: String? = try journal().deletionStrategies[name]
      try record { $0.deletionStrategies[name] = earlier ?? current }
      host.log("setting the deletionStrategy of \(name) to \(strategy)")
      try putSettings(changed, of: name, on: node) {
        try record { $0.deletionStrategies[name] = earlier }
      }
      host.pause(Self.schemaChangeSeconds)
    }
    let problem: String? = try poll(for: 60) {
      let late: RepairNode? = try (awaiting ?? nodes).first { member in
        let schema = try ownSchema(of: member)?.classes.compactMap(CollectionSchema.init) ?? []
        return schema.contains { $0.name == name && $0.deletionStrategy != strategy }
      }
      return late.map { "\($0.service) does not have the new deletionStrategy of \(name)" }
    }
    if let problem { throw RepairError.unexpected(problem) }
  }

  /// Sends the settings back unchanged; only under RBAC can a key delete objects, but not do that.
  func requirePermissionToChangeSettings(of name: String) throws {
    guard nodes.contains(where: \.hasRBAC) else { return }
    let node: RepairNode = try readyNode()
    try putSettings(settingsText(of: name, on: node), of: name, on: node) {}
  }

  /// The text is sent back as it came, since a parser would round large numbers.
  func settingsText(of name: String, on node: RepairNode) throws -> String {
    let settings: HTTPResponse = try send(node, "/v1/schema/\(name)")
    guard settings.status == 200 else {
      throw RepairError.unexpected("\(node.service) does not return the settings of \(name)")
    }
    return String(decoding: settings.body, as: UTF8.self)
  }

  /// `ifRejected` runs only where the server has certainly changed nothing.
  private func putSettings(
    _ text: String, of name: String, on node: RepairNode, ifRejected: () throws -> Void
  ) throws {
    let response: HTTPResponse
    do {
      response = try send(node, "/v1/schema/\(name)", .put, body: text)
    } catch RepairError.refused(let kind, let reason, let next) {
      try ifRejected()
      throw RepairError.refused(kind, reason, next: next)
    }
    guard response.status != 200 else { return }
    if (400..<500).contains(response.status),
      try settingsText(of: name, on: node) != text
    {
      try ifRejected()
    }
    throw RepairError.unexpected(
      "\(node.service) answers PUT /v1/schema/\(name) with \(response.status): \(response.message)")
  }

  // MARK: Restoring it

  /// Keeps the original strategies from returning until these tenants have been checked too.
  ///
  /// A replica that missed deletes in the active tenants has probably missed some in the others.
  func postponeStrategies(of conflicting: Set<String>, for inactiveTenants: [String: [String]])
    throws
  {
    try record { journal in
      for name in conflicting where DeletionStrategy.isAutomatic(journal.deletionStrategies[name]) {
        journal.uncheckedTenants[name] = journal.uncheckedTenants[name] ?? inactiveTenants[name]
      }
    }
  }

  /// Restores the strategies of collections that have no conflicts outside these inactive tenants.
  func restoreDeletionStrategies(of cleared: Set<String>, _ inactiveTenants: [String: [String]])
    throws
  {
    try record { journal in
      for name in cleared {
        let inactive = Set(inactiveTenants[name] ?? [])
        journal.uncheckedTenants[name]?.removeAll { !inactive.contains($0) }
      }
    }
    try restoreDeletionStrategies(where: cleared.contains)
  }

  /// Restores the original strategies, except where tenants still wait for their check.
  ///
  /// The replicas of the chosen collections must agree.
  func restoreDeletionStrategies(where isChosen: (String) -> Bool = { _ in true }) throws {
    let journal: RepairJournal = try journal()
    guard !journal.deletionStrategies.isEmpty else { return }
    let schema: [CollectionSchema] = try collections(on: readyNode())
    var restored: [String] = []
    for (name, strategy) in journal.deletionStrategies.sorted(by: <) {
      // Nothing is left to protect if the collection is gone, or has its own strategy again.
      if let present = schema.first(where: { $0.name == name }) {
        guard isChosen(name) || present.factor < 2 else { continue }
        let isWaiting: Bool = journal.uncheckedTenants[name]?.isEmpty == false
        if isWaiting, present.deletionStrategy != strategy {
          try logPostponedStrategy(strategy, of: name)
          continue
        }
        try setDeletionStrategy(strategy, of: name)
        restored.append(name)
      }
      try record { ($0.deletionStrategies[name], $0.uncheckedTenants[name]) = (nil, nil) }
    }
    guard !restored.isEmpty, try appliesStrategyAtOnce() == false else { return }
    host.log(
      "note: before 1.28.5, a node that started during the repair applies the original "
        + "deletionStrategy of \(restored.listed(max: 5)) only after its next restart")
  }

  private func logPostponedStrategy(_ strategy: String, of name: String) throws {
    let line: String = try settingCommand(name, replacing: DeletionStrategy.manual, by: strategy)
    host.log(
      "note: \(name) keeps \(DeletionStrategy.manual) until its inactive tenants are checked. If no "
        + "client deleted objects in them while a node was down, `\(line)` restores \(strategy) now"
    )
  }
}
