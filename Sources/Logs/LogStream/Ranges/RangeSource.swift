/// A byte range of a file, aligned to record boundaries.
///
/// Adjacent ranges cover each byte once: each bound moves forward to the next line that certainly
/// begins a record, which depends only on the bytes there.
package final class RangeSource: ByteSource {
  private let base: DescriptorSource
  private let shared: SharedRange
  /// The 0-based byte offsets after alignment.
  package var range: Range<Int> { shared.range }

  /// The maximum distance from a bound to the next record; beyond it the file cannot be split
  /// there.
  private static let maxMoveBytes = 64 << 20
  private static let maxKeptBytes = 4 << 20
  private static let step = 1 << 18

  /// Aligns a byte range of a file to record boundaries.
  ///
  /// - Throws: A read error, or that no record begins within 64 MiB of a bound.
  package convenience init(
    path: String, _ requested: Range<Int>, size: Int, _ division: LineDivision
  ) throws(LogStreamError) {
    let start = try Self.boundary(requested.lowerBound, path: path, size: size, division)
    let end = try Self.boundary(requested.upperBound, path: path, size: size, division)
    try self.init(path: path, SharedRange(start..<max(start, end)))
  }

  /// Reads an aligned range, except the bytes that another reader takes over.
  package init(path: String, _ shared: SharedRange) throws(LogStreamError) {
    self.shared = shared
    base = try DescriptorSource(path: path)
    try base.seek(to: shared.start)
  }

  /// Splits off about half of the unread bytes of a range.
  ///
  /// - Returns: Nil if its reader has passed the split point.
  /// - Throws: A read error, or that no record begins within 64 MiB of the middle.
  package static func splitOff(
    of shared: SharedRange, path: String, size: Int, _ division: LineDivision
  ) throws(LogStreamError) -> SharedRange? {
    let rest = shared.rest
    let middle = rest.lowerBound + rest.count / 2
    return shared.split(at: try boundary(middle, path: path, size: size, division))
  }

  /// Splits a file into aligned ranges of about equal size.
  ///
  /// - Throws: A read error, or that no record begins within 64 MiB of a bound.
  package static func ranges(
    of path: String, size: Int, count: Int, _ division: LineDivision
  ) throws(LogStreamError) -> [Range<Int>] {
    var bounds = [0]
    for position in 1..<max(1, count) {
      bounds.append(try boundary(size / count * position, path: path, size: size, division))
    }
    bounds.append(size)
    return zip(bounds, bounds.dropFirst()).filter { $0 < $1 }.map { $0..<$1 }
  }

  /// The first record boundary at or after an offset.
  private static func boundary(
    _ bound: Int, path: String, size: Int, _ division: LineDivision
  ) throws(LogStreamError) -> Int {
    guard bound > 0, bound < size else { return max(0, min(bound, size)) }
    let source = try DescriptorSource(path: path)
    // The line before the bound is needed, too.
    var begin = max(0, bound - (1 << 15))
    try source.seek(to: begin)
    var bytes: [UInt8] = []
    while begin + bytes.count - bound < maxMoveBytes {
      let more = try source.bytes(limit: step)
      bytes += more
      if let position = firstBoundary(bytes, from: bound - begin, division) {
        return begin + position
      }
      if more.isEmpty { return size }
      // Only the last whole line is needed again: a log without headers has no boundary.
      let newline = UInt8(ascii: "\n")
      if more.contains(newline), let end = bytes.lastIndex(of: newline),
        let before = bytes[..<end].lastIndex(of: newline)
      {
        bytes.removeSubrange(...before)
        begin += before + 1
      }
      // An over-long line is not kept; the search goes on at its end.
      if bytes.count > maxKeptBytes {
        begin += bytes.count - step
        bytes.removeFirst(bytes.count - step)
      }
    }
    throw LogStreamError("no record begins within 64 MiB of byte \(bound)")
  }

  /// The start of the first line at or after an offset that may begin a part.
  private static func firstBoundary(
    _ bytes: [UInt8], from position: Int, _ division: LineDivision
  ) -> Int? {
    bytes.withByteText { text in
      let newline = text[0..<max(0, position - 1)].lastIndex(of: UInt8(ascii: "\n"))
      var before = newline.map { $0 + 1 } ?? 0
      while let end = text.firstIndex(of: UInt8(ascii: "\n"), from: before) {
        let start = end + 1
        guard let next = text.firstIndex(of: UInt8(ascii: "\n"), from: start) else { return nil }
        if start >= position, division.isBetween(text[before..<end], text[start..<next]) {
          return start
        }
        before = start
      }
      return nil
    }
  }

  package func read(into buffer: UnsafeMutableRawBufferPointer) throws(LogStreamError) -> Int {
    let reserved = shared.begin(buffer.count)
    guard reserved > 0 else { return 0 }
    let count = try base.read(
      into: UnsafeMutableRawBufferPointer(rebasing: buffer.prefix(reserved)))
    guard count > 0 else { throw LogStreamError("the file became shorter") }
    shared.end(count)
    return count
  }
}
