import LogStream

/// Converts UTF-16 text, such as the output of PowerShell's `>`, to UTF-8.
///
/// Lone surrogates become U+FFFD; the byte order mark is left out.
final class UTF16Source: ByteSource {
  private let base: any ByteSource
  private let isBigEndian: Bool
  private var output = MemorySource([])
  /// An odd byte, or a high surrogate, that waits for what completes it.
  private let pending = ByteStore()
  private var taken = 0

  var fileBytes: Int? { base.fileBytes ?? taken }

  init(_ base: any ByteSource, isBigEndian: Bool) {
    self.base = base
    self.isBigEndian = isBigEndian
  }

  static func hasMark(_ head: [UInt8]) -> Bool {
    head.starts(with: [0xFF, 0xFE]) || head.starts(with: [0xFE, 0xFF])
  }

  func read(into buffer: UnsafeMutableRawBufferPointer) throws(LogStreamError) -> Int {
    while true {
      if case let count = try output.read(into: buffer), count > 0 { return count }
      let count = try pending.append(from: base, limit: 1 << 14)
      guard !pending.isEmpty else { return 0 }
      taken += count
      output = MemorySource(count > 0 ? takeCharacters() : "\u{FFFD}")
      if count == 0 { pending.removeAll() }
    }
  }

  private func takeCharacters() -> String {
    var units = pending.text.utf16Units.prefix(pending.count / 2)
    if isBigEndian { units = units.map { $0.byteSwapped }[...] }
    if let last = units.last, UTF16.isLeadSurrogate(last) { units.removeLast() }
    let hasMark = taken == pending.count && units.first == 0xFEFF
    pending.removeFirst(2 * units.count)
    return String(decoding: units.dropFirst(hasMark ? 1 : 0), as: UTF16.self)
  }
}
