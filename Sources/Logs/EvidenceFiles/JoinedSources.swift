import LogStream

/// A part of another source.
final class PartSource: ByteSource {
  private let base: any ByteSource
  private var skip: Int
  private var rest: Int
  private let path: String

  /// Leaves out `skip` bytes of `base`, then gives `length` bytes.
  init(_ base: any ByteSource, skip: Int, length: Int, path: String) {
    self.base = base
    self.skip = skip
    self.path = path
    rest = length
  }

  func read(into buffer: UnsafeMutableRawBufferPointer) throws(LogStreamError) -> Int {
    skip -= try base.skip(skip)
    guard skip <= 0 else { throw .unreadable(path: path, reason: "the archive is cut off") }
    guard rest > 0 else { return 0 }
    let count = try base.read(into: UnsafeMutableRawBufferPointer(rebasing: buffer.prefix(rest)))
    guard count > 0 else { throw .unreadable(path: path, reason: "the archive is cut off") }
    rest -= count
    return count
  }
}

/// One source after another; the second is opened only when the first has ended.
final class JoinedSource: ByteSource {
  private let head: any ByteSource
  private var open: (() throws(LogStreamError) -> any ByteSource)?
  private var rest: (any ByteSource)?

  init(_ head: any ByteSource, rest open: @escaping () throws(LogStreamError) -> any ByteSource) {
    self.head = head
    self.open = open
  }

  func read(into buffer: UnsafeMutableRawBufferPointer) throws(LogStreamError) -> Int {
    let count = try head.read(into: buffer)
    if count > 0 { return count }
    if let open {
      rest = try open()
      self.open = nil
    }
    return try rest?.read(into: buffer) ?? 0
  }
}

extension ByteSource {
  /// Reads past some bytes, and returns how many there were.
  func skip(_ count: Int) throws(LogStreamError) -> Int {
    guard count > 0 else { return 0 }
    let chunk = UnsafeMutableRawBufferPointer.allocate(
      byteCount: min(count, 1 << 18), alignment: 16)
    defer { chunk.deallocate() }
    var rest = count
    while rest > 0 {
      let length = try read(into: UnsafeMutableRawBufferPointer(rebasing: chunk.prefix(rest)))
      guard length > 0 else { break }
      rest -= length
    }
    return count - rest
  }
}
