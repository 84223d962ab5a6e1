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
    while skip > 0 {
      let part = UnsafeMutableRawBufferPointer(rebasing: buffer.prefix(skip))
      let count = try base.read(into: part)
      guard count > 0 else { throw .unreadable(path: path, reason: "the archive is cut off") }
      skip -= count
    }
    guard rest > 0 else { return 0 }
    let count = try base.read(into: UnsafeMutableRawBufferPointer(rebasing: buffer.prefix(rest)))
    guard count > 0 else { throw .unreadable(path: path, reason: "the archive is cut off") }
    rest -= count
    return count
  }
}

/// A source with cached first bytes, which opens its base only when more are read.
final class HeadedSource: ByteSource {
  private let head: MemorySource
  private var open: (() throws(LogStreamError) -> any ByteSource)?
  private var rest: (any ByteSource)?

  init(_ head: [UInt8], rest open: @escaping () throws(LogStreamError) -> any ByteSource) {
    self.head = MemorySource(head)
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

/// One source after another.
final class JoinedSource: ByteSource {
  private var parts: [any ByteSource]

  init(_ parts: [any ByteSource]) {
    self.parts = parts.reversed()
  }

  func read(into buffer: UnsafeMutableRawBufferPointer) throws(LogStreamError) -> Int {
    while let part = parts.last {
      let count = try part.read(into: buffer)
      if count > 0 { return count }
      parts.removeLast()
    }
    return 0
  }
}
