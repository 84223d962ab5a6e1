import LogStream

/// A source that converts lone carriage returns to line feeds.
final class CarriageReturnSource: ByteSource {
  private let base: any ByteSource

  init(_ base: any ByteSource) { self.base = base }

  var fileBytes: Int? { base.fileBytes }

  /// Whether the first bytes of a file are text with such line ends.
  static func isNeeded(for head: ByteText) -> Bool {
    guard let first = head.firstIndex(of: UInt8(ascii: "\r")), first < head.count - 2 else {
      return false
    }
    return head.firstIndex(of: UInt8(ascii: "\n")) ?? head.count >= head.count - 1
      && head.firstIndex(of: 0) == nil
  }

  func read(into buffer: UnsafeMutableRawBufferPointer) throws(LogStreamError) -> Int {
    let count = try base.read(into: buffer)
    for index in 0..<count where buffer[index] == UInt8(ascii: "\r") {
      buffer[index] = UInt8(ascii: "\n")
    }
    return count
  }
}
