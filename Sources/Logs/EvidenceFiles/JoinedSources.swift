import LogStream

/// A part of another source.
final class PartSource: ByteSource {
  private let base: any ByteSource
  private var skip: Int
  private var rest: Int

  /// Leaves out `skip` bytes of `base`, then gives `length` bytes.
  init(_ base: any ByteSource, skip: Int, length: Int) {
    self.base = base
    self.skip = skip
    rest = length
  }

  func read(into buffer: UnsafeMutableRawBufferPointer) throws(LogStreamError) -> Int {
    skip -= try base.skip(skip)
    guard skip <= 0 else { throw LogStreamError("the archive is cut off") }
    guard rest > 0 else { return 0 }
    let count = try base.read(into: UnsafeMutableRawBufferPointer(rebasing: buffer.prefix(rest)))
    guard count > 0 else { throw LogStreamError("the archive is cut off") }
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
    if let open = open.take() { rest = try open() }
    return try rest?.read(into: buffer) ?? 0
  }
}

extension ByteSource {
  /// Reads past some bytes, and returns how many there were.
  func skip(_ count: Int) throws(LogStreamError) -> Int {
    let chunk = ByteStore()
    var rest = count
    while rest > 0, try chunk.append(from: self, limit: min(rest, 1 << 18)) > 0 {
      rest -= chunk.count
      chunk.removeAll()
    }
    return count - rest
  }
}
