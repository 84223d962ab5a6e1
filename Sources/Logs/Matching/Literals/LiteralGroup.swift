import LogStream

/// Literals that share the width of their windows.
///
/// Its tables never change. They are no arrays, which would be retained and checked at each use; its
/// scanner frees them.
struct LiteralGroup: @unchecked Sendable {
  struct Literal {
    var index: Int
    var bytes: [UInt8]
  }

  private struct Entry: BitwiseCopyable {
    var window: UInt64
    /// The index of the literal in the scanner's list.
    var index: Int32
    /// Where the literal begins in `pool`, and its length.
    var start: Int32
    var count: Int32
    /// Where in the literal the window begins.
    var offset: Int32
  }

  /// The width of a window and of a gram in bytes, and the distance of the offsets that are looked up.
  private let width: Int
  private let stride: Int
  /// Multiplies a word so that only the bytes of its first gram count.
  private let gramFactor: UInt64
  private let windowMask: UInt64
  private let gramShift: UInt64
  /// For each hash of a gram, a bit for each position in a window where it stands.
  private let filter: UnsafeMutablePointer<UInt8>
  /// One bit for each hash of a window.
  private let windows: UnsafeMutablePointer<UInt64>
  /// Where the entries of each bucket begin; one more than there are buckets.
  private let buckets: UnsafeMutablePointer<Int32>
  private let entries: UnsafeMutablePointer<Entry>
  /// The bytes of all literals.
  private let pool: UnsafeMutablePointer<UInt8>

  /// So many bytes behind a text must be readable: eight lookups of a word, four bytes apart at most.
  static let padding = 48

  private static let windowBits: UInt64 = 16
  private static let bucketBits: UInt64 = 12
  private static let slotsPerGram = 16

  /// Compiles literals; nil when there are none.
  ///
  /// - Parameters:
  ///   - literals: None is empty.
  ///   - frequency: Which grams ordinary text has: windows are chosen among the others.
  init?(_ literals: [Literal], frequency: GramFrequency) {
    guard let shortest = literals.lazy.map({ $0.bytes.count }).min(), shortest > 0 else {
      return nil
    }
    width = min(8, shortest)
    let gram = min(width, max(3, width - 3))
    stride = width - gram + 1
    gramFactor = Self.hashFactor << UInt64(64 - 8 * gram)
    windowMask = ~0 >> UInt64(64 - 8 * width)
    // As small as leaves most slots empty: records are searched between other work, and a large
    // filter is out of the cache each time.
    let slots = literals.count * stride * Self.slotsPerGram
    let filterBits = UInt64(min(16, max(14, Int.bitWidth - slots.leadingZeroBitCount)))
    gramShift = 64 - filterBits
    var filter = [UInt8](repeating: 0, count: 1 << filterBits)
    var entries: [Entry] = []
    var pool: [UInt8] = []
    entries.reserveCapacity(literals.count)
    for literal in literals {
      let offset = literal.bytes.withUnsafeBytes { [width] in
        frequency.rarestWindow(in: $0, width: width)
      }
      let window = literal.bytes.withUnsafeBytes { ByteSearch.word($0, offset) } & windowMask
      for position in 0..<stride {
        filter[Self.gramHash(window >> (8 * position), gramFactor, gramShift)] |= 1 << position
      }
      entries.append(
        Entry(
          window: window, index: Int32(literal.index), start: Int32(pool.count),
          count: Int32(literal.bytes.count), offset: Int32(offset)))
      pool += literal.bytes
    }
    self.pool = Self.table(pool)
    self.filter = Self.table(filter)
    var windows = [UInt64](repeating: 0, count: 1 << (Self.windowBits - 6))
    var buckets = [Int32](repeating: 0, count: 1 << Self.bucketBits + 1)
    for entry in entries {
      let hash = Self.windowHash(entry.window)
      windows[hash >> 6] |= 1 << UInt64(hash & 63)
      buckets[Self.bucket(entry.window) + 1] += 1
    }
    for bucket in 1..<buckets.count { buckets[bucket] += buckets[bucket - 1] }
    self.windows = Self.table(windows)
    self.buckets = Self.table(buckets)
    self.entries = Self.table(Self.sorted(entries, into: buckets))
  }

  func deallocate() {
    filter.deallocate()
    windows.deallocate()
    buckets.deallocate()
    entries.deallocate()
    pool.deallocate()
  }

  private static func table<Element: BitwiseCopyable>(
    _ elements: [Element]
  ) -> UnsafeMutablePointer<Element> {
    let table = UnsafeMutablePointer<Element>.allocate(capacity: elements.count)
    table.initialize(from: elements, count: elements.count)
    return table
  }

  /// The entries in the order of their buckets, those of one as they stand.
  private static func sorted(_ entries: [Entry], into buckets: [Int32]) -> [Entry] {
    var next = buckets
    var sorted = entries
    for entry in entries {
      let bucket = bucket(entry.window)
      sorted[Int(next[bucket])] = entry
      next[bucket] += 1
    }
    return sorted
  }

  /// Whether a text has a hit that is wanted; `padding` bytes follow it.
  func contains(
    in text: UnsafeRawBufferPointer, where isWanted: (LiteralScanner.Hit) -> Bool
  ) -> Bool {
    guard let base = text.baseAddress else { return false }
    let (filter, stride, factor, shift) = (filter, stride, gramFactor, gramShift)
    let lastGram = text.count &- (width &- stride &+ 1)
    var offset = 0
    while offset <= lastGram {
      // Eight lookups share one branch.
      var passed: UInt64 = 0
      for step in 0..<8 {
        let slot = Self.gramHash(Self.word(base, offset &+ step &* stride), factor, shift)
        passed |= UInt64(filter[slot]) &<< UInt64(8 &* step)
      }
      while passed != 0 {
        // The byte of the bit tells the lookup, and the bit where in a window its gram stands.
        let bit = passed.trailingZeroBitCount
        passed &= passed &- 1
        let start = offset &+ (bit &>> 3) &* stride &- (bit & 7)
        guard start >= 0 else { continue }
        let window = Self.word(base, start) & windowMask
        let hash = Self.windowHash(window)
        guard windows[hash &>> 6] &>> UInt64(hash & 63) & 1 != 0 else { continue }
        if contains(window, at: start, in: ByteText(text), where: isWanted) { return true }
      }
      offset &+= 8 &* stride
    }
    return false
  }

  /// Compares the literals that have a window with the text around it.
  @inline(never)
  private func contains(
    _ window: UInt64, at start: Int, in text: ByteText, where isWanted: (LiteralScanner.Hit) -> Bool
  ) -> Bool {
    let bucket = Self.bucket(window)
    for index in Int(buckets[bucket])..<Int(buckets[bucket + 1])
    where entries[index].window == window {
      let entry = entries[index]
      let offset = start &- Int(entry.offset)
      let literal = ByteText(.init(start: pool + Int(entry.start), count: Int(entry.count)))
      // Dozens of literals share `failed t`; few of them end alike.
      guard text.byte(offset &+ literal.count &- 1) == literal.byte(literal.count &- 1),
        text.holds(literal, at: offset)
      else { continue }
      if isWanted(LiteralScanner.Hit(literal: Int(entry.index), offset: offset)) { return true }
    }
    return false
  }

  @inline(__always)
  private static func word(_ base: UnsafeRawPointer, _ offset: Int) -> UInt64 {
    UInt64(littleEndian: base.loadUnaligned(fromByteOffset: offset, as: UInt64.self))
  }
}

extension LiteralGroup {
  static let hashFactor: UInt64 = 0x9E37_79B9_7F4A_7C15

  @inline(__always)
  static func gramHash(_ word: UInt64, _ factor: UInt64, _ shift: UInt64) -> Int {
    Int(truncatingIfNeeded: (word &* factor) &>> shift)
  }

  @inline(__always)
  private static func windowHash(_ window: UInt64) -> Int {
    Int(truncatingIfNeeded: (window &* 0xD6E8_FEB8_6659_FD93) &>> (64 - windowBits))
  }

  @inline(__always)
  private static func bucket(_ window: UInt64) -> Int {
    Int(truncatingIfNeeded: (window &* 0xD6E8_FEB8_6659_FD93) &>> (64 - bucketBits))
  }
}
