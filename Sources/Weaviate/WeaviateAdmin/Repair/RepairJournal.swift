import Basics
import JSON
package import Weaviate

/// What the commands of one repair tell each other, through a file here and its `RepairMark`.
package struct RepairJournal: Equatable, Sendable {
  /// How far the repair of a split has come; each value says what is done.
  package enum Stage: String, CaseIterable, Comparable, Sendable {
    case none, listed, stopped, moved, started, recovered, finished

    package static func < (left: Self, right: Self) -> Bool {
      allCases.prefix { $0 != right }.contains(left)
    }
  }

  package var stage: Stage = .none
  /// The services whose data is set aside.
  package var aside: [String] = []
  var inventory = Inventory()
  /// The shards that a temporary node served to a copy that compared them.
  var read: Set<ShardCopy.Key> = []
  /// The shards that were put back into the cluster as they were.
  var restored: Set<ShardCopy.Key> = []
  /// The collections that the user accepts with the settings they have in the cluster.
  var accepted: [String] = []
  /// The containers that the repair stopped and has to start again, each with its service.
  package var clients: [String: String] = [:]
  /// The collections whose async replication the repair switched on.
  var switchedOn: [String] = []
  /// The services whose data was already on its volume when a move onto volumes began.
  var alreadyOnVolume: [String] = []
  /// By collection, the deletion strategy that the repair has changed and has to restore.
  var deletionStrategies: [String: String] = [:]
  /// By collection, the inactive tenants that must be checked before its strategy is restored.
  var uncheckedTenants: [String: [String]] = [:]
  /// Whether nodes were started without a quorum, so that the strategies have yet to be changed.
  var awaitsProtection: Bool = false
  /// Whether nodes may have the temporary variable that switches async replication off.
  var pausesReplication: Bool = false
  /// The collections whose replicas may have conflicts.
  var disputed: [String] = []
  /// Those of them with an open conflict that a client's read would decide under any strategy.
  var contested: [String] = []
  /// By service, when it was away before a start replaced all containers.
  var outages: [String: String] = [:]
  /// The folder with the copies of kept objects, until all of these are written.
  var rewrittenFolder: String?
  /// What the steps of the repair found lost, or maybe lost, each as a sentence.
  var notedLosses: [String] = []
  /// The collections whose objects are back without their settings, each as a sentence.
  var guessedSettings: [String] = []
  /// The shards that were emptied, and may never have held an object, each as a sentence.
  package var doubtfulLosses: [String] = []
  /// What the last `verify` found lost in the volumes, which a report does not read.
  var verifiedLosses: [String] = []
  /// The collections whose vector indexes are being rebuilt.
  package var rebuilding: [String] = []
  /// The shards that were compressed before that rebuild, each as `COLLECTION/SHARD/NODE`.
  var compressed: [String] = []
  /// By index, how many objects search still missed after all that could be tried.
  var unmended: [String: Int] = [:]
  /// Whether the clients stay stopped until their users, roles and aliases are as before.
  package var awaitsAccess: Bool = false
  /// What they wait for, each as a phrase.
  package var awaited: [String] = []
  /// Whether a user had to be created anew, so that a client may need another key.
  var hasNewKeys: Bool = false
  var vanished = VanishedObjects()
  /// Grows whenever nodes are emptied: what was copied before is absent then, and not deleted.
  var generation: Int = 1
  /// Tells the newer of two copies: the time of the last change in milliseconds, or more.
  package var revision: Int = 0
  /// Whether each node led a cluster of its own, so that no merge has mixed their roles.
  var wereAllApart: Bool = false
  /// The collections that the user leaves in the old data.
  var left: [String] = []
  /// The voters of the cluster that is kept, as they were last seen; `start` asks again.
  package var voters: [String] = []
  /// Whether separate clusters had a collection of the same name.
  package var isShared = false
  /// When the repair was finished, in seconds since 1970; nil if it is open or the time is unknown.
  package var ended: Int?
  /// The path of the script that restores the snapshot from before the repair.
  package var restoreScript: String?
  /// The clusters from before the repair.
  var startOrder = StartOrder()

  package init() {}

  package static let fileSuffix: String = "-repair.json"

  /// The file's name: a folder can hold several projects, and a project several clusters.
  package static func path(project: String, firstService: String) -> String {
    "\(project)-\(firstService)" + fileSuffix
  }

  /// The text without the inventory, as evidence for a report.
  package var progress: String {
    var short = self
    short.restoreScript = nil
    (short.inventory, short.read, short.restored) = (Inventory(), [], [])
    short.vanished = VanishedObjects(counts: vanished.counts, accepted: vanished.accepted)
    return short.text
  }

  /// Accounts for collections without copying them; the repair then ends with a warning.
  mutating func leave(_ names: [String]) {
    for name in names where !left.contains(name) { left.append(name) }
  }

  /// Makes the next copy read all old shards of a collection again.
  mutating func markUnread(_ collection: String) {
    read.subtract(inventory.shards.filter { $0.folder == collection.lowercased() }.map(\.key))
  }

  /// What is lost, or may be; a report and `verify` both name it.
  package var losses: [String] { notedLosses + verifiedLosses }

  /// Whether neither a rebuild nor a replica can end a gap; one that has grown since is a new one.
  package func isBeyondRepair(_ gap: IndexReading, in schema: [CollectionSchema]) -> Bool {
    let hasReplica: Bool = schema.contains { $0.name == gap.collection && $0.canBeRefilled }
    return gap.missing <= unmended[gap.name] ?? 0 || !gap.hasRebuild && !hasReplica
  }

  /// Where the data is that was left on purpose, and the command that serves it; nil without any.
  package func leftNote(command: String = "logtriage cluster serve-old --yes") -> String? {
    guard !left.isEmpty else { return nil }
    return "old objects of \(left.joined(separator: ", ")) were left in the volumes; "
      + "`\(command) \(ClusterRepair.shellLine(aside))` serves them"
  }

  /// Names the collections that do not have their own deletion strategy yet; nil without any.
  package var deletionStrategyNote: String? {
    guard !deletionStrategies.isEmpty else { return nil }
    let originals: [String] = deletionStrategies.sorted(by: <).map { name, strategy in
      let tenants: [String] = uncheckedTenants[name] ?? []
      let first: String =
        tenants.isEmpty ? "" : "; first activate the tenants \(tenants.listed(max: 3))"
      return "\(name) (originally \(strategy)\(first))"
    }
    return "a repair has changed the deletionStrategy of \(originals.listed(max: 5)); "
      + "`logtriage cluster fill --read --yes` resolves missed deletes, and then restores it"
  }

  /// The collections whose changed strategy waits for more than the check of inactive tenants.
  private var changedStrategies: [String] {
    deletionStrategies.keys.filter { uncheckedTenants[$0, default: []].isEmpty }.sorted()
  }

  package var hasUncheckedCollection: Bool { !changedStrategies.isEmpty }

  /// Whether a start of nodes that may have missed deletes has steps left.
  package var isStarting: Bool { awaitsProtection || pausesReplication }

  /// What stopped clients wait for while their reads could undo deletes, as a clause; else nil.
  package var awaitedByClients: String? {
    if isStarting { return "the nodes are back, and the collections are protected" }
    return disputed.isEmpty ? nil : "conflicts in \(disputed.listed(max: 3)) are resolved"
  }

  /// The collections that the next check for missed deletes covers, even if their replicas agree.
  var uncheckedCollections: Set<String> { Set(disputed).union(deletionStrategies.keys) }

  /// Whether a check for missed deletes has left something to restore, or clients to start.
  var hasUnfinishedCheck: Bool {
    !uncheckedCollections.isEmpty || rewrittenFolder != nil
      || !clients.isEmpty && !isOpen && rebuilding.isEmpty && !awaitsAccess
  }

  /// The objects that are only taken for deleted, and their way back; nil without any.
  package func vanishedNote(serveOld command: String) -> String? {
    let unexplained: [String: Int] = vanished.counts.filter { !vanished.accepted.contains($0.key) }
    let parts: [String] = unexplained.sorted(by: <).map { collection, count in
      "\(count.counting("object")) of \(collection)"
    }
    guard !parts.isEmpty else { return nil }
    return
      "\(parts.listed(max: 10)) vanished after being copied, presumably deleted by a client; if "
      + "that was not "
      + "intended, \(RepairMark.wayBack(from: aside, serveOld: command)). After that, `logtriage "
      + "cluster verify` clears this warning"
  }

  /// Whether a collection, given by its name or its folder, is left in the old data.
  func isLeft(_ name: String) -> Bool { left.contains { $0.lowercased() == name.lowercased() } }

  /// Whether there is an inventory that is not settled yet.
  package var isOpen: Bool { stage != .none && stage != .finished }

  /// The cause under which a report shows the repair; nil unless it is open.
  package var causeID: String? {
    isOpen ? "weaviate/\(aside.isEmpty ? "move" : "repair")-unfinished" : nil
  }

  /// Whether the data of a service is saved, and has yet to return to it.
  func isMoving(_ service: String) -> Bool {
    isOpen && aside.isEmpty
      && (inventory.schemas[service] != nil || inventory.shards.contains { $0.service == service })
  }

  /// Opens an inventory of data that leaves a node and has to return to it, for `verify` to settle.
  mutating func expectInPlace(_ shards: [ShardCopy], _ schema: [JSONValue]?, on service: String) {
    if !isOpen { (stage, aside, inventory, read, restored) = (.recovered, [], Inventory(), [], []) }
    guard aside.isEmpty else { return }
    if let schema { inventory.schemas[service] = schema }
    inventory.shards =
      inventory.shards.filter { $0.service != service } + inventory.withoutDamaged(shards)
  }

  var text: String {
    func list(_ texts: [String]) -> JSONValue { .array(texts.map(JSONValue.string)) }
    func number(_ value: Int?) -> JSONValue { value.map { .number(Double($0)) } ?? .null }
    var members: [String: JSONValue] = [
      "format": .number(1), "stage": .string(stage.rawValue),
      "schemas": .object(inventory.schemas.mapValues(JSONValue.array)),
      "shards": .array(inventory.shards.map(\.json)), "read": list(read.sorted()),
      "restored": list(restored.sorted()), "clients": .object(clients.mapValues(JSONValue.string)),
      "ended": number(ended), "generation": number(generation), "revision": number(revision),
      "unmended": .object(unmended.mapValues(number)),
      "deletionStrategies": .object(deletionStrategies.mapValues(JSONValue.string)),
      "outages": .object(outages.mapValues(JSONValue.string)),
      "uncheckedTenants": .object(uncheckedTenants.mapValues(list)),
      "rewrittenFolder": rewrittenFolder.map(JSONValue.string) ?? .null,
      "access": .object(inventory.access.mapValues(\.json)), "startOrder": startOrder.json,
    ]
    for (name, path) in Self.lists { members[name] = list(self[keyPath: path]) }
    for (name, path) in Self.flags { members[name] = .bool(self[keyPath: path]) }
    members["restoreScript"] = restoreScript.map(JSONValue.string)
    return JSONValue.object(members.merging(vanished.members) { $1 }).line + "\n"
  }

  /// The lists of texts, and the flags, by their names in the file.
  private static var lists: [String: WritableKeyPath<Self, [String]>] {
    [
      "aside": \.aside, "accepted": \.accepted, "switchedOn": \.switchedOn, "left": \.left,
      "losses": \.notedLosses, "verifiedLosses": \.verifiedLosses, "voters": \.voters,
      "doubtfulLosses": \.doubtfulLosses, "guessedSettings": \.guessedSettings,
      "rebuilding": \.rebuilding, "compressed": \.compressed, "awaited": \.awaited,
      "alreadyOnVolume": \.alreadyOnVolume, "disputed": \.disputed, "contested": \.contested,
    ]
  }

  private static var flags: [String: WritableKeyPath<Self, Bool>] {
    [
      "shared": \.isShared, "apart": \.wereAllApart, "awaitsAccess": \.awaitsAccess,
      "renewsClients": \.hasNewKeys, "awaitsProtection": \.awaitsProtection,
      "pausesReplication": \.pausesReplication,
    ]
  }
}

extension RepairJournal {
  /// Nil unless all of the text can be read: a shard that is left out would never be missed.
  package init?(_ text: String) {
    guard let value = JSONValue(text.utf8), value["format"]?.integer == 1,
      let stage = Stage(rawValue: value["stage"]?.string ?? ""), let shards = value["shards"]
    else { return nil }
    func list(_ name: String) -> [String] { (value[name]?.elements ?? []).compactMap(\.string) }
    self.init()
    for (name, path) in Self.lists { self[keyPath: path] = list(name) }
    for (name, path) in Self.flags { self[keyPath: path] = value[name]?.bool ?? false }
    self.stage = stage
    inventory.schemas = (value["schemas"]?.members ?? [:]).mapValues(\.elements)
    inventory.shards = shards.elements.compactMap(ShardCopy.init)
    guard inventory.shards.count == shards.elements.count else { return nil }
    (read, restored) = (Set(list("read")), Set(list("restored")))
    // Older releases listed among the losses what was left on purpose, and guessed settings.
    if !left.isEmpty { notedLosses.removeAll { $0.contains(" were left in the volumes") } }
    guessedSettings += notedLosses.filter { $0.hasSuffix(" guessed properties now") }
    notedLosses = notedLosses.filter { !guessedSettings.contains($0) }
    deletionStrategies = (value["deletionStrategies"]?.members ?? [:]).compactMapValues(\.string)
      .filter { name, strategy in NodeQuery.isPlain(name + strategy) }
    uncheckedTenants = (value["uncheckedTenants"]?.members ?? [:]).mapValues { tenants in
      tenants.elements.compactMap(\.string).filter(TenantList.isPlain)
    }
    // They noted only the changed strategies, and not which collections may have conflicts.
    disputed = value["disputed"] == nil ? changedStrategies : disputed.filter(NodeQuery.isPlain)
    outages = (value["outages"]?.members ?? [:]).compactMapValues(\.string)
    rewrittenFolder = value["rewrittenFolder"]?.string
    vanished = VanishedObjects(journal: value)
    startOrder = StartOrder(value["startOrder"])
    restoreScript = value["restoreScript"]?.string
    generation = min(value["generation"]?.integer ?? 1, 1 << 50)
    revision = min(value["revision"]?.integer ?? 0, 1 << 50)
    unmended = (value["unmended"]?.members ?? [:]).compactMapValues(\.integer)
    inventory.access = (value["access"]?.members ?? [:]).mapValues(AccessList.init)
    ended = value["ended"]?.integer
    if value["shared"] == nil { isShared = inventory.settings().values.contains { $0.count > 1 } }
    clients = (value["clients"]?.members ?? [:]).compactMapValues(\.string)
  }
}

extension ClusterRepair {
  var journalPath: String {
    RepairJournal.path(project: project, firstService: nodes.first?.service ?? "")
  }

  /// The folder with the parts of the `VersionLedger`.
  var ledgerPath: String { journalPath.dropLast(4) + "versions" }

  /// The newer one of the journal in this folder and the marks in the volumes.
  func journal() throws -> RepairJournal { try newestJournal().journal }

  private func newestJournal() throws -> (journal: RepairJournal, isMark: Bool) {
    let own: RepairJournal? =
      host.size(of: journalPath) == nil
      ? RepairJournal() : host.read(journalPath).flatMap(RepairJournal.init)
    if let mark = try marks().newest {
      let isNewer: Bool = own.map { $0.revision < mark.revision } ?? false
      // A file that is unreadable, or about no data that was set aside, cannot end that repair.
      let isOverlooked: Bool = mark.isOpen && (own ?? RepairJournal()).stage == .none
      if isNewer || isOverlooked { return (mark, true) }
    }
    guard let own else { throw refusal(ofUnreadable: journalPath) }
    return (own, false)
  }

  /// Changes the journal, and writes it and its marks if it differs.
  func record(_ change: (inout RepairJournal) -> Void) throws {
    let (before, isMark) = try newestJournal()
    var after = before
    change(&after)
    after.revision = before.revision
    guard after != before || isMark && before.isOpen else { return }
    if isMark {
      // The files here are outdated, or belong to another account.
      try keepOlder(ledgerPath)
      try keepOlder(journalPath)
    }
    after.revision = max(before.revision + 1, Int(host.now * 1000))
    try host.write(after.text, to: journalPath)
    try writeMarks(after)
  }

  func recordLoss(_ sentence: String) throws {
    try record { if !$0.notedLosses.contains(sentence) { $0.notedLosses.append(sentence) } }
  }
}
