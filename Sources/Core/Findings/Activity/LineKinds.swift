import Basics

/// The kinds of lines of one log, in bounded memory.
///
/// Each sort keeps its lowest keys as a `KindTable` does, with exact counts however the log was split.
/// Beyond them it has room for its first and its newest kinds, which are counted since they came in.
package struct LineKinds: Sendable {
  package typealias Kind = Activity.Kind

  /// What the keywords of a line suggest; a flood of one sort does not push out the others.
  package enum Sort: Int, CaseIterable, Sendable, Codable {
    case failure
    /// An access line with a word of failure, which may be only a part of its path.
    case request
    case ready, start, other

    package var isFailure: Bool { self == .failure || self == .request }

    fileprivate var capacity: (exact: Int, room: Int) {
      self == .failure ? (256, 64) : self == .other ? (160, 0) : (64, 32)
    }
  }

  struct Failure: Equatable, Codable {
    let key: UInt64
    let place: Occurrence
  }

  /// Whether the log is one of very many, of which each may keep only little.
  package var isSmall: Bool = false
  /// Whether the log lacks older lines; only the evidence beside it tells, so it is not stored.
  package var isCut: Bool = false
  private var slots: [Kind] = []
  /// For each sort, ascending by key.
  private var index: [[(key: UInt64, slot: Int)]] = Sort.allCases.map { _ in [] }
  private var slotOfLastFailure: Int?
  /// The last failures of any kind: they tell how each kind has repeated lately.
  var recent = RecentItems<Failure>()
  /// The last records that are no failures, in no order.
  package internal(set) var tail: [LineSample] = []
  /// The unexplained lines of the kinds that made room, by shape and signatures.
  private var summed: [[String]: UnexplainedLines] = [:]

  private static let maxTail = 4
  private static let maxSummed = 16_384

  package init() {}

  /// The kinds of some sorts, by role.
  package func kinds(of sorts: [Sort]) -> [Kind] {
    sorts.flatMap { index[$0.rawValue] }.sorted { $0.key < $1.key }.map { slots[$0.slot] }
  }

  /// The entries of one kind of line, which has one for each role in which it was added.
  package func kinds(hash: UInt64) -> [Kind] {
    slots.filter { kind in kind.key == Self.key(kind.role, hash) }
  }

  package func recentPlaces(of kind: Kind) -> [Occurrence] {
    recent.items.filter { $0.key == kind.key }.map(\.place)
  }

  /// Whether a kind may have had records before it found room, or before the log begins.
  package func isCountPartial(_ kind: Kind) -> Bool {
    let (entries, (exact, room)) = (index[kind.sort.rawValue], capacity(kind.sort))
    return isCut || room > 0 && entries.count >= exact + room && kind.key >= entries[exact].key
  }

  package var unexplained: [UnexplainedLines] { slots.compactMap(\.unexplained) + summed.values }

  // MARK: Adding

  /// Counts a record; `fill` writes it into its kind's first sample, or the latest one of a failure.
  package mutating func add(
    _ sort: Sort, _ role: Activity.LineRole, hash: UInt64, at place: Occurrence,
    fill: (inout LineSample, _ isFirst: Bool) -> Void
  ) {
    let key = Self.key(role, hash)
    guard let slot = slot(sort, role, key) else { return }
    if slots[slot].bursts.count == 0 {
      fill(&slots[slot].first, true)
    } else if sort.isFailure {
      if case nil = slots[slot].latest { slots[slot].latest = LineSample() }
      slots[slot].latest?.update { sample in fill(&sample, false) }
    }
    slots[slot].add(place)
    guard sort.isFailure else { return }
    slotOfLastFailure = slot
    if !isSmall { recent.append(Failure(key: key, place: place)) }
  }

  /// Adds a record to the failure just before it; false if there is none.
  package mutating func addDetails(record: Int, text: () -> String) -> Bool {
    guard let slot = slotOfLastFailure, slots[slot].end == record - 1 else { return false }
    slots[slot].end = record
    if slots[slot].bursts.count == 1 { slots[slot].first.excerpt.append(details: text()) }
    return true
  }

  /// Counts the last failure as unexplained; `new` is called only if its kind has no such lines yet.
  package mutating func markUnexplained(signatures: [String], new: () -> UnexplainedLines) {
    guard let slot = slotOfLastFailure else { return }
    if slots[slot].unexplained?.addLine(of: signatures) != true { add(new(), to: slot) }
  }

  /// Counts unexplained lines that have no kind.
  package mutating func sumUp(_ lines: UnexplainedLines) {
    let key = [lines.shape] + lines.signatures
    if summed[key]?.add(lines) == nil, summed.count < Self.maxSummed { summed[key] = lines }
  }

  /// Lets `fill` write a record over the oldest of the tail.
  package mutating func addToTail(fill: (inout LineSample) -> Void) {
    if tail.count < (isSmall ? 1 : Self.maxTail) { tail.append(LineSample()) }
    fill(&tail[tail.indices.min { tail[$0].place.record < tail[$1].place.record } ?? 0])
  }

  /// Appends those of a later part of the log, which begins after `start`.
  mutating func append(_ later: LineKinds, after start: Occurrence) {
    for kind in later.slots.sorted(by: { $0.first.place.record < $1.first.place.record }) {
      guard let slot = slot(kind.sort, kind.role, kind.key) else { continue }
      slots[slot].append(kind, after: start)
      if let lines = kind.unexplained { add(lines.following(start), to: slot) }
    }
    for lines in later.summed.values { sumUp(lines.following(start)) }
    for failure in later.recent.items {
      recent.append(Failure(key: failure.key, place: failure.place.following(start)))
    }
    for sample in later.orderedTail { addToTail { $0 = sample.following(start) } }
  }

  /// Puts a stored kind in place of the one of its key.
  mutating func restore(_ kind: Kind) {
    if let slot = slot(kind.sort, kind.role, kind.key) { slots[slot] = kind }
  }

  private mutating func add(_ lines: UnexplainedLines, to slot: Int) {
    switch slots[slot].unexplained?.signatures {
    case nil: slots[slot].unexplained = lines
    case lines.signatures: slots[slot].unexplained?.count += lines.count
    default: sumUp(lines)
    }
  }

  // MARK: The bound

  static func key(_ role: Activity.LineRole, _ hash: UInt64) -> UInt64 {
    KindTable<Kind>.key(rank: role.rawValue, hash: hash)
  }

  private func capacity(_ sort: Sort) -> (exact: Int, room: Int) {
    isSmall ? (0, sort.capacity.room / 8) : sort.capacity
  }

  /// The slot of a kind, which is empty if the kind is new; nil if it finds no room.
  private mutating func slot(_ sort: Sort, _ role: Activity.LineRole, _ key: UInt64) -> Int? {
    let (row, (exact, room)) = (sort.rawValue, capacity(sort))
    let count = index[row].count
    var low = index[row].insertionIndex { $0.key < key }
    if low < count, index[row][low].key == key { return index[row][low].slot }
    guard low < exact || room > 0 else { return nil }
    let kind = Kind(sort: sort, role: role, key: key, isEarly: count < room / 2)
    var slot = slots.count
    if count < exact + room {
      slots.append(kind)
    } else {
      let oldest = oldest(in: row, from: low < exact ? exact - 1 : exact)
      slot = index[row].remove(at: oldest).slot
      if oldest < low { low -= 1 }
      if let lines = slots[slot].unexplained { sumUp(lines) }
      slots[slot] = kind
    }
    index[row].insert((key, slot), at: low)
    return slot
  }

  /// The position of the kind that has not come for the longest time, and is no early one.
  private func oldest(in row: Int, from start: Int) -> Int {
    var found = (position: start, end: Int.max)
    for (position, (_, slot)) in zip(start..., index[row][start...]) {
      if !slots[slot].isEarly, slots[slot].end < found.end { found = (position, slots[slot].end) }
    }
    return found.position
  }

  var isPlausible: Bool {
    slots.allSatisfy(\.isPlausible)
      && (recent.items.map(\.place) + tail.map(\.place)).allSatisfy(\.isPlausible)
      && unexplained.flatMap { [$0.count, $0.sample.line ?? 0] }.allSatisfy(\.isPlausibleCount)
  }
}

extension LineKinds: Equatable, Codable {
  /// Everything in a fixed order, so that equal tables are equal bytes.
  private struct Stored: Equatable, Codable {
    var isSmall: Bool
    var kinds: [Kind]
    var recent: RecentItems<Failure>
    var tail: [LineSample]
    var summed: [UnexplainedLines]
  }

  private var orderedTail: [LineSample] { tail.sorted { $0.place.record < $1.place.record } }

  private var stored: Stored {
    Stored(
      isSmall: isSmall, kinds: kinds(of: Sort.allCases), recent: recent, tail: orderedTail,
      summed: summed.values.sorted { $0.sample < $1.sample })
  }

  package static func == (left: LineKinds, right: LineKinds) -> Bool { left.stored == right.stored }

  package init(from decoder: any Decoder) throws {
    let stored = try Stored(from: decoder)
    (isSmall, recent, tail) = (stored.isSmall, stored.recent, stored.tail)
    for kind in stored.kinds { restore(kind) }
    for lines in stored.summed { sumUp(lines) }
  }

  package func encode(to encoder: any Encoder) throws { try stored.encode(to: encoder) }
}
