/// A copy of some bytes, in memory that the next copy uses again.
struct ByteCopy: Sendable {
  private var storage: [UInt8] = []
  private var count = 0

  /// Becomes the first `front` and the last `end` bytes of a text, or all of a shorter one.
  mutating func overwrite(with text: UnsafeRawBufferPointer, front: Int, end: Int = 0) {
    count = min(text.count, front + end)
    if storage.count < count { storage = Array(repeating: 0, count: count) }
    storage.withUnsafeMutableBytes { [count] copy in
      copy.copyMemory(from: UnsafeRawBufferPointer(start: text.baseAddress, count: count))
      guard end > 0, count < text.count else { return }
      UnsafeMutableRawBufferPointer(rebasing: copy[front...])
        .copyMemory(from: UnsafeRawBufferPointer(rebasing: text.suffix(end)))
    }
  }

  func withBytes<Result>(_ body: (UnsafeRawBufferPointer) -> Result) -> Result {
    storage.withUnsafeBytes { body(UnsafeRawBufferPointer(rebasing: $0[..<count])) }
  }
}
