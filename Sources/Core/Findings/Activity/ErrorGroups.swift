/// The errors or warnings of a service that have one type, own frame and kind of message.
package struct ErrorGroup: Equatable, Sendable, Codable {
  /// What the records of a group have in common.
  package struct Key: Hashable, Sendable, Codable {
    package var hash: UInt64
    package var isWarning: Bool
    /// The same for errors that differ only in paths and quoted names; nil for one without those.
    var family: UInt64?

    package init(hash: UInt64, isWarning: Bool, family: UInt64? = nil) {
      (self.hash, self.isWarning, self.family) = (hash, isWarning, family)
    }

    /// A key with a given `id`; the factor is the inverse of the one below.
    package init(id: String) {
      let topBits = UInt64(id.dropFirst(), radix: 16) ?? 0
      self.init(hash: (topBits << 36) &* 0xF1DE_83E1_9937_733D, isWarning: id.hasPrefix("w"))
    }

    /// The name by which `view --where errorGroup=ID` finds the records.
    package var id: String {
      (isWarning ? "w" : "e") + String((hash &* 0x9E37_79B9_7F4A_7C15) >> 36, radix: 16)
    }
  }

  package let key: Key
  /// The error of its first record, and the line of that record which states it.
  package let error: LoggedError
  package fileprivate(set) var sample: Evidence
  /// Whether a rule knows that record, and not as trouble.
  package let isHarmless: Bool
  package internal(set) var bursts: Bursts = Bursts()
  /// Nil if only the first burst has a sample.
  var laterInstances: [Instance]?

  package init(_ key: Key, _ error: LoggedError, sample: Evidence, isHarmless: Bool = false) {
    self.key = key
    self.error = error
    self.sample = sample
    self.isHarmless = isHarmless
  }

  package var count: Int { bursts.count }
  package var first: Occurrence { bursts.kept.first?.first ?? Self.nowhere }
  package var last: Occurrence { bursts.kept.last?.last ?? Self.nowhere }

  private static let nowhere = Occurrence(record: 0, line: 0, time: nil)
}

/// A bounded table of error groups, in which a new group always finds room.
package struct ErrorGroups: Equatable, Sendable, Codable {
  /// In the order of their first records.
  package private(set) var all: [ErrorGroup] = []
  /// The records of the groups that made room; a group that came back lacks those in its count.
  package private(set) var omitted: Int = 0

  private static let capacity = 256
  private static let maxBursts = 16
  /// So many groups of one family become one; fewer missing files are each worth their name.
  private static let manyMembers = 16

  package init() {}

  init(_ groups: [ErrorGroup]) { all = groups }

  /// Counts a record; `new` is called only for the first of a burst.
  package mutating func add(_ key: ErrorGroup.Key, at place: Occurrence, new: () -> ErrorGroup) {
    let index = index(of: key, new: new)
    all[index].bursts.add(place, pause: .silence, limit: Self.maxBursts)
    if all[index].bursts.kept.last?.count == 1 { all[index].keep(new().instances) }
  }

  /// Appends the groups of a later part of the log, which begins after `start`.
  mutating func append(_ later: ErrorGroups, after start: Occurrence) {
    omitted += later.omitted
    // Folding first keeps the bursts of each group in the order of the log.
    var later = later
    for family in Self.crowdedFamilies(among: (all + later.all).map(\.key)) {
      fold(family)
      later.fold(family)
    }
    for group in later.all {
      var empty = group
      empty.bursts = Bursts()
      empty.sample.line = group.sample.line.map { $0 + start.line }
      empty.laterInstances = nil
      let index = index(of: group.key) { empty }
      all[index].bursts.append(group.bursts, after: start, pause: .silence, limit: Self.maxBursts)
      var instances = group.instances
      for position in instances.indices { instances[position].line.line? += start.line }
      all[index].keep(instances)
    }
  }

  private mutating func index(of key: ErrorGroup.Key, new: () -> ErrorGroup) -> Int {
    if let known = all.indices.last(where: { all[$0].key.matches(key) }) { return known }
    if let family = key.folded,
      all.count(where: { $0.key.matches(family) }) + 1 >= Self.manyMembers,
      let index = fold(family)
    {
      return index
    }
    if all.count >= Self.capacity { makeRoom() }
    all.append(new())
    return all.count - 1
  }

  private static func crowdedFamilies(among keys: [ErrorGroup.Key]) -> [ErrorGroup.Key] {
    Dictionary(grouping: Set(keys), by: \.folded).compactMap { family, members in
      members.count >= manyMembers || members.contains { $0 == family } ? family : nil
    }
  }

  /// Replaces the groups of a family by one, and returns its index.
  @discardableResult
  private mutating func fold(_ family: ErrorGroup.Key) -> Int? {
    guard let index = all.firstIndex(where: { $0.key.matches(family) }) else { return nil }
    let members = all.filter { $0.key.matches(family) }
    var error = all[index].error
    error.message = error.pattern ?? error.message
    var group = ErrorGroup(
      family, error, sample: all[index].sample, isHarmless: all[index].isHarmless)
    group.bursts = Bursts(interleaving: members.map(\.bursts), limit: Self.maxBursts)
    all.removeAll { $0.key.matches(family) }
    all.insert(group, at: index)
    return index
  }

  /// Drops a quarter of the groups, and none of the newest.
  ///
  /// Warnings go before errors, those that resemble many others before the rest, and rare ones first.
  private mutating func makeRoom() {
    let quarter = Self.capacity / 4
    let outlines = all.map { group in
      let words = group.error.text.utf8.split(separator: 0x20)
      return [UInt8(clamping: words.count)] + (words.first.map(Array.init) ?? [])
    }
    let crowds = Dictionary(outlines.map { ($0, 1) }, uniquingKeysWith: +)
    let ranks = zip(all, outlines).map { group, outline in
      let rarity = crowds[outline, default: 0] < Self.manyMembers ? 1 : 0
      return (
        level: group.key.isWarning ? 0 : 1, rarity: rarity, count: group.count,
        last: group.last.record
      )
    }
    let older = ranks.indices.sorted { ranks[$0].last < ranks[$1].last }.dropLast(quarter)
    let dropped = Set(older.sorted { ranks[$0] < ranks[$1] }.prefix(quarter))
    for index in dropped { omitted += ranks[index].count }
    all = all.indices.filter { !dropped.contains($0) }.map { all[$0] }
  }

  var isPlausible: Bool {
    omitted.isPlausibleCount && all.count <= Self.capacity
      && all.allSatisfy(\.bursts.isPlausible)
      && all.flatMap(\.instances).compactMap(\.line.line).allSatisfy(\.isPlausibleCount)
  }
}

extension Activity {
  /// A server logs an error and the end of its request at most so many records apart.
  private static let maxRecordsToWork = 3

  /// If no other request ends between them, the error's own lines may take so many.
  private static let maxRecordsOfError = 10

  /// The request or job that ended next after an error, if it did so at once.
  package func request(endingAfter error: Occurrence) -> Request? {
    guard let next = lastRequests.all.first(where: { $0.record >= error.record }),
      next.record - error.record <= Self.maxRecordsOfError
    else { return nil }
    return error.time.flatMap { next.time?.seconds(since: $0) } ?? 0 <= 1 ? next : nil
  }

  /// The routes and jobs whose failures began or ended with those of a group, the most failed first.
  package func work(failedBy group: ErrorGroup) -> [Route] {
    guard work(refusedWith: group).isEmpty else { return [] }
    func areClose(_ error: Occurrence, _ failure: Occurrence) -> Bool {
      abs(error.record - failure.record) <= Self.maxRecordsToWork
        && abs(error.seconds(since: failure) ?? 0) <= 1
    }
    // The errors of a start come just before the first request too.
    let next =
      lastRequests.all.first?.record ?? 0 < group.last.record
      ? request(endingAfter: group.last) : nil
    let failed = routes.filter { route in
      route.failures.kept.contains { failures in
        failures.last.record == next?.record
          || group.bursts.kept.contains { errors in
            areClose(errors.first, failures.first) || areClose(errors.last, failures.last)
          }
      }
    }
    return failed.sorted { $0.failures.count > $1.failures.count }
  }
}
