/// The first and the newest lines of a stream, in bounded memory.
struct LineWindow {
  /// The bytes that stay of its start and of its end, once it has twice as many as both.
  let kept: (first: Int, newest: Int)
  private(set) var bytes: [UInt8] = []
  private(set) var hasDroppedLines = false

  init(kept: (first: Int, newest: Int)) { self.kept = kept }

  private var maxBytes: Int { 2 * (kept.first + kept.newest) }

  mutating func append(_ more: some Collection<UInt8>) {
    // A buffer that grows step by step leaves holes in the heap, which add up in a long stream.
    bytes.reserveCapacity(maxBytes + more.count)
    bytes.append(contentsOf: more)
    guard bytes.count > maxBytes else { return }
    let (feed, cut) = (UInt8(ascii: "\n"), bytes.count - kept.newest)
    let start = bytes[..<kept.first].lastIndex(of: feed).map { $0 + 1 } ?? 0
    bytes.removeSubrange(start...(bytes[cut...].firstIndex(of: feed) ?? cut))
    hasDroppedLines = true
  }

  /// Whether lines were dropped since the last call.
  mutating func takeLoss() -> Bool { exchange(&hasDroppedLines, with: false) }

  mutating func take() -> [UInt8] {
    defer { bytes.removeAll(keepingCapacity: true) }
    return bytes.withUnsafeBytes(Array.init)
  }
}
