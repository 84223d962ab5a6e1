import Basics
import JSON
import Weaviate

/// The values of a collection's `deletionStrategy`.
enum DeletionStrategy {
  /// A read of an object that only some replicas have deleted fails, and changes nothing.
  static let manual: String = "NoAutomatedResolution"

  /// Whether the server decides conflicts by itself, which can undo a delete or a later write.
  static func isAutomatic(_ strategy: String?) -> Bool { ![nil, "", manual].contains(strategy) }
}

/// Changing the deletion strategy for the duration of a repair.
extension ClusterRepair {
  /// The time that each change of the strategy got on real servers.
  private static let schemaChangeSeconds = 3.0

  /// Sets the strategy of some collections, and waits until the nodes have it.
  ///
  /// All requests go out before the first wait, since async replication may already be running.
  func setDeletionStrategy(_ strategy: String, of names: [String], awaiting: [RepairNode]? = nil)
    throws
  {
    guard !names.isEmpty else { return }
    let node: RepairNode = try readyNode()
    var hasChanged = false
    for collection in try collections(on: node) where names.contains(collection.name) {
      guard let current = collection.deletionStrategy, current != strategy else { continue }
      try replaceStrategy(current, by: strategy, of: collection.name, on: node)
      hasChanged = true
    }
    if hasChanged { host.pause(Self.schemaChangeSeconds) }
    let problem: String? = try poll(for: 60) {
      for member in awaiting ?? nodes {
        let schema = try ownSchema(of: member)?.classes.compactMap(CollectionSchema.init) ?? []
        let late: CollectionSchema? = schema.first { collection in
          names.contains(collection.name) && collection.deletionStrategy ?? strategy != strategy
        }
        if let late {
          return "\(member.service) does not have the new deletionStrategy of \(late.name)"
        }
      }
      return nil
    }
    if let problem { throw RepairError.unexpected(problem) }
  }

  /// The journal gets the original strategy first, so that no interruption loses it.
  private func replaceStrategy(
    _ current: String, by strategy: String, of name: String, on node: RepairNode
  ) throws {
    let changed: String = try settingsText(of: name, on: node).replacing(
      #""deletionStrategy":"\#(current)""#, with: #""deletionStrategy":"\#(strategy)""#)
    let earlier: String? = try journal().deletionStrategies[name]
    try record { $0.deletionStrategies[name] = earlier ?? current }
    host.log("setting the deletionStrategy of \(name) to \(strategy)")
    let response: HTTPResponse
    do {
      response = try send(node, "/v1/schema/\(name)", .put, body: changed)
    } catch RepairError.refused(let kind, let reason, let next) {
      try record { $0.deletionStrategies[name] = earlier }
      throw RepairError.refused(kind, reason, next: next)
    }
    guard response.status != 200 else { return }
    // The note is taken back only where the server has certainly changed nothing.
    if (400..<500).contains(response.status), try settingsText(of: name, on: node) != changed {
      try record { $0.deletionStrategies[name] = earlier }
    }
    throw RepairError.unexpected(node.answer(response, to: .put, "/v1/schema/\(name)"))
  }

  /// The text is sent back as it came, since a parser would round large numbers.
  func settingsText(of name: String, on node: RepairNode) throws -> String {
    let settings: HTTPResponse = try send(node, "/v1/schema/\(name)")
    guard settings.status == 200 else {
      throw RepairError.unexpected("\(node.service) does not return the settings of \(name)")
    }
    return String(decoding: settings.body, as: UTF8.self)
  }

  // MARK: Restoring it

  /// The tenants that cannot be checked, by collection; it has no empty list.
  func inactiveTenants(of replicated: [CollectionSchema]) throws -> [String: [String]] {
    var found: [String: [String]] = [:]
    for collection in replicated where collection.hasTenants {
      let list = TenantList(try require(readyNode(), "/v1/schema/\(collection.name)/tenants"))
      if !list.inactive.isEmpty { found[collection.name] = list.inactive }
    }
    return found
  }

  /// Restores the strategies of collections that have no conflicts outside these inactive tenants.
  func restoreDeletionStrategies(of cleared: Set<String>, _ inactiveTenants: [String: [String]])
    throws
  {
    try record { journal in
      for name in cleared where DeletionStrategy.isAutomatic(journal.deletionStrategies[name]) {
        let inactive: [String] = inactiveTenants[name] ?? []
        let waiting: [String] = journal.uncheckedTenants[name] ?? inactive
        journal.uncheckedTenants[name] = waiting.filter(Set(inactive).contains)
      }
    }
    try restoreDeletionStrategies(where: cleared.contains)
  }

  /// Restores the original strategies, except an automatic one while tenants wait for their check.
  ///
  /// The replicas of the chosen collections must agree. That says nothing about an inactive tenant:
  /// it may be the only one in which a client deleted objects while a node was down.
  func restoreDeletionStrategies(where isChosen: (String) -> Bool = { _ in true }) throws {
    try record { journal in
      journal.disputed.removeAll(where: isChosen)
      journal.contested.removeAll(where: isChosen)
      if journal.disputed.isEmpty { journal.outages = [:] }
    }
    let journal: RepairJournal = try journal()
    guard !journal.deletionStrategies.isEmpty else { return }
    let schema: [CollectionSchema] = try collections(on: readyNode())
    var restored: [String] = []
    for (name, strategy) in journal.deletionStrategies.sorted(by: <) {
      // Nothing is left to protect if the collection is gone, or has its own strategy again.
      if let present = schema.first(where: { $0.name == name }) {
        guard isChosen(name) || present.factor < 2 else { continue }
        if present.factor > 1, present.deletionStrategy != strategy,
          DeletionStrategy.isAutomatic(strategy),
          let waiting = try journal.uncheckedTenants[name] ?? inactiveTenants(of: [present])[name],
          !waiting.isEmpty
        {
          try record { $0.uncheckedTenants[name] = waiting }
          try logPostponedStrategy(strategy, of: name)
          continue
        }
        try setDeletionStrategy(strategy, of: [name])
        restored.append(name)
      }
      try record { ($0.deletionStrategies[name], $0.uncheckedTenants[name]) = (nil, nil) }
    }
    guard !restored.isEmpty, appliesStrategyAtOnce() == false else { return }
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
