import LogStream
import Matching

/// Remembers for each shape of text where the literals of the rules may stand, in bounded memory.
///
/// It begins small, since most logs are, and forgets everything when it is full.
struct ShapeCache: Sendable {
  private struct Entry {
    /// 0 for a free slot.
    var shape: UInt64 = 0
    var hits: Range<Int> = 0..<0
    var notes = ShapeNotes()
  }

  private let maxShapes: Int
  /// An open hash table that is at most half full.
  private var entries: [Entry] = []
  private var count = 0
  private(set) var hits: [LiteralScanner.Hit] = []

  /// More would save little, since most searches are for a shape that is new.
  ///
  /// Public servers log many paths and addresses: 20 MB of an access log had 25,000 shapes, and of
  /// an error log 49,000. With this limit 21 % and 72 % of their lines are searched, and without any
  /// 17 % and 61 %.
  static let usualMaxShapes: Int = 4096
  private static let minSlots = 32
  private static let hitsPerShape = 16

  /// With `maxShapes` 0, it forgets each record before the next.
  init(maxShapes: Int) { self.maxShapes = maxShapes }

  /// Makes room for the texts of one more record, so that their slots stay valid until the next call.
  @inline(__always)
  mutating func makeRoom() {
    guard count >= min(entries.count / 2, maxShapes) || hits.count > maxShapes * Self.hitsPerShape
    else { return }
    let slots = entries.count < 2 * maxShapes ? 2 * entries.count : entries.count
    entries = Array(repeating: Entry(), count: max(slots, Self.minSlots))
    (count, hits) = (0, [])
  }

  /// The slot of a text's shape; only the first text of a shape is searched.
  @inline(__always)
  mutating func slot(of text: ByteText, in table: LiteralTable) -> Int {
    let shape = LineShape(of: text, namedIDs: table.namedIDs)
    let mask = entries.count &- 1
    var slot = Int(truncatingIfNeeded: shape.hash &>> 32) & mask
    while entries[slot].shape != shape.hash {
      if entries[slot].shape == 0 {
        add(text, shape, at: slot, table)
      } else {
        slot = (slot + 1) & mask
      }
    }
    return slot
  }

  /// The indices of a shape's `hits`.
  func hitIndices(at slot: Int) -> Range<Int> { entries[slot].hits }

  subscript(notesAt slot: Int) -> ShapeNotes {
    get { entries[slot].notes }
    set { entries[slot].notes = newValue }
  }

  @inline(never)
  private mutating func add(
    _ text: ByteText, _ shape: LineShape, at slot: Int, _ table: LiteralTable
  ) {
    let start = hits.count
    LineShape.withZeros(in: text, namedIDs: table.namedIDs) { zeroed in
      table.scanner.scan(zeroed) { hit in hits.append(hit) }
    }
    entries[slot] = Entry(
      shape: shape.hash, hits: start..<hits.count, notes: ShapeNotes(hasIDs: shape.hasIDs))
    count += 1
  }
}
