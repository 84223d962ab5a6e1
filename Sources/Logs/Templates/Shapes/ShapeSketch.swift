import Basics
import Findings

/// The shapes of any number of messages in bounded memory, independent of their order.
///
/// Each shape has a slot in three buckets (`ShapeStrata`). All shapes are kept while at most
/// `maxSlots` slots are used, so at least 5461. Beyond that each bucket keeps its `level` shapes
/// of the smallest hash, for the largest level that fits; a shape is kept while a bucket keeps it.
/// The kept set thus depends only on the set of shapes, and its counts are exact: a shape that is
/// kept at the end was kept from its first message on.
struct ShapeSketch: Sendable {
  /// The maximum of used slots in all buckets, and so of shapes.
  static let maxSlots = 16_384

  private struct Entry: Sendable {
    let id: ShapeID
    var shape: MessageShape
    /// The number of buckets that keep it, 1 to 3.
    var slots: Int
  }

  private var entries: [Entry] = []
  private var indices: [ShapeID: Int] = [:]
  /// The ids that each bucket keeps, ascending.
  private var buckets = [[ShapeID]](repeating: [], count: ShapeStrata.buckets)
  private var usedSlots = 0
  /// The maximum of shapes per bucket.
  private(set) var level = ShapeSketch.maxSlots
  /// All messages, those of dropped shapes too.
  private(set) var messages = 0

  /// The number of kept shapes.
  var count: Int { entries.count }

  /// The kept shapes in byte order of their texts.
  var shapes: [MessageShape] {
    entries.map(\.shape).sorted { $0.text.lexicographicallyPrecedes($1.text) }
  }

  /// All kept shapes of some ids as one, with the text of one of them; nil if none is kept.
  func united(_ ids: [ShapeID]) -> MessageShape? {
    ids.compactMap { indices[$0] }.map { entries[$0].shape }.merged
  }

  /// Counts a message under its shape's text.
  ///
  /// Cost: one hash of the text and one look-up; allocates only for a shape that is new.
  mutating func add(_ text: [UInt8], at time: Timestamp?) -> ShapeID {
    let id = ShapeID(of: text)
    messages = MessageShape.sum(messages, 1)
    if let index = indices[id] {
      entries[index].shape.add(1, from: time, to: time)
      return id
    }
    include(id, ShapeStrata(text)) {
      // A copy of its own, so that the caller's buffer stays unshared.
      var copy: [UInt8] = []
      copy.reserveCapacity(text.count)
      copy.append(contentsOf: text)
      return MessageShape(text: copy, count: 1, first: time, last: time)
    }
    return id
  }

  /// Counts all messages of one shape.
  mutating func add(_ shape: MessageShape) {
    messages = MessageShape.sum(messages, shape.count)
    include(shape)
  }

  /// Counts messages whose shapes are not known.
  mutating func addLeftOut(_ count: Int) {
    messages = MessageShape.sum(messages, max(0, count))
  }

  /// Lowers the maximum of shapes per bucket, to no less than 1.
  mutating func lower(to limit: Int) {
    guard limit < level else { return }
    level = max(1, limit)
    for bucket in buckets.indices { trim(bucket) }
  }

  /// Adds what another sketch counted: the same as if all messages had come to this one.
  mutating func merge(_ other: ShapeSketch) {
    lower(to: other.level)
    messages = MessageShape.sum(messages, other.messages)
    for entry in other.entries { include(entry.shape) }
  }

  // MARK: The bound

  private mutating func include(_ shape: MessageShape) {
    let id = shape.id
    if let index = indices[id] {
      entries[index].shape.merge(shape)
    } else {
      include(id, ShapeStrata(shape.text)) { shape }
    }
  }

  /// Inserts a new shape into the buckets that accept it; creates it only if one does.
  private mutating func include(
    _ id: ShapeID, _ strata: ShapeStrata, shape: () -> MessageShape
  ) {
    let open = strata.all.filter { hasRoom(for: id, in: $0) }
    guard !open.isEmpty else { return }
    indices[id] = entries.count
    entries.append(Entry(id: id, shape: shape(), slots: open.count))
    for bucket in open {
      buckets[bucket].insert(id, at: buckets[bucket].insertionIndex { $0 < id })
      usedSlots += 1
      trim(bucket)
    }
    guard usedSlots > Self.maxSlots else { return }
    let fullest = buckets.reduce(1) { max($0, $1.count) }
    lower(to: fullest)
    while usedSlots > Self.maxSlots, level > 1 { lower(to: level - 1) }
  }

  private func hasRoom(for id: ShapeID, in bucket: Int) -> Bool {
    guard buckets[bucket].count >= level, let largest = buckets[bucket].last else { return true }
    return id < largest
  }

  private mutating func trim(_ bucket: Int) {
    while buckets[bucket].count > level, let id = buckets[bucket].popLast() {
      usedSlots -= 1
      releaseSlot(id)
    }
  }

  /// Removes one slot of a shape, and drops the shape if it has none left.
  private mutating func releaseSlot(_ id: ShapeID) {
    guard let index = indices[id] else { return }
    entries[index].slots -= 1
    guard entries[index].slots == 0 else { return }
    indices[id] = nil
    guard let last = entries.popLast(), index < entries.count else { return }
    entries[index] = last
    indices[last.id] = index
  }
}
