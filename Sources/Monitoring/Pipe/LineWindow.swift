/// The first and the newest lines of a stream, in bounded memory.
struct LineWindow {
  /// The bytes that stay of its start and of its end, once it has four times as many as both.
  let kept: (first: Int, newest: Int)
  private(set) var bytes: [UInt8] = []
  private(set) var hasDroppedLines = false

  init(kept: (first: Int, newest: Int)) { self.kept = kept }

  mutating func append(_ more: some Collection<UInt8>) {
    bytes.append(contentsOf: more)
    guard bytes.count > 4 * (kept.first + kept.newest) else { return }
    let (feed, cut) = (UInt8(ascii: "\n"), bytes.count - kept.newest)
    let start = bytes[..<kept.first].lastIndex(of: feed).map { $0 + 1 } ?? 0
    bytes.removeSubrange(start...(bytes[cut...].firstIndex(of: feed) ?? cut))
    hasDroppedLines = true
  }

  mutating func take() -> [UInt8] {
    defer { bytes = [] }
    return bytes
  }
}
