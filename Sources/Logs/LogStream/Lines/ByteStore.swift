/// A growing buffer that is reused from record to record, so that the hot path allocates nothing.
package final class ByteStore {
  @exclusivity(unchecked) private var storage: UnsafeMutableRawBufferPointer
  @exclusivity(unchecked) package private(set) var count = 0

  package init(capacity: Int = 256) {
    storage = .allocate(byteCount: max(16, capacity), alignment: 16)
  }

  deinit { storage.deallocate() }

  /// The bytes, valid until the next change.
  package var text: ByteText {
    ByteText(UnsafeRawBufferPointer(rebasing: UnsafeRawBufferPointer(storage)[0..<count]))
  }

  package var isEmpty: Bool { count == 0 }

  /// The allocated size in bytes.
  var capacity: Int { storage.count }

  /// Releases most of the unused capacity.
  func shrink() {
    let wanted = max(count, 256)
    if storage.count > 2 * wanted { reallocate(capacity: wanted) }
  }

  package func removeAll() { count = 0 }

  /// Shortens to `length` bytes.
  package func truncate(to length: Int) { count = min(count, max(0, length)) }

  /// Makes room for `extra` more bytes, which may invalidate `text`.
  func reserve(_ extra: Int) {
    let wanted = count + extra
    if wanted > storage.count { reallocate(capacity: max(wanted, storage.count * 2)) }
  }

  private func reallocate(capacity: Int) {
    let new = UnsafeMutableRawBufferPointer.allocate(byteCount: capacity, alignment: 16)
    if count > 0 { new.copyMemory(from: UnsafeRawBufferPointer(rebasing: storage[0..<count])) }
    storage.deallocate()
    storage = new
  }

  package func append(_ text: ByteText) {
    guard !text.isEmpty else { return }
    reserve(text.count)
    text.withBytes { bytes in
      UnsafeMutableRawBufferPointer(rebasing: storage[count..<(count + bytes.count)])
        .copyMemory(from: bytes)
    }
    count += text.count
  }

  package func append(_ byte: UInt8) {
    reserve(1)
    storage[count] = byte
    count += 1
  }

  /// Passes at least `minimum` free bytes to `body`, which returns the number that it wrote.
  package func fill(minimum: Int, _ body: (UnsafeMutableRawBufferPointer) -> Int) {
    reserve(minimum)
    let free = UnsafeMutableRawBufferPointer(rebasing: storage[count..<storage.count])
    count += min(max(0, body(free)), free.count)
  }

  /// Removes the first `length` bytes by moving the rest.
  package func removeFirst(_ length: Int) {
    let length = min(max(0, length), count)
    guard length > 0, let start = storage.baseAddress else { return }
    start.copyMemory(from: start + length, byteCount: count - length)
    count -= length
  }

  /// Appends what one read of a source gives, and returns its length; 0 means the end.
  package func append(from source: any ByteSource, limit: Int) throws(LogStreamError) -> Int {
    reserve(limit)
    let length = try source.read(into: .init(rebasing: storage[count..<(count + limit)]))
    count += length
    return length
  }
}
