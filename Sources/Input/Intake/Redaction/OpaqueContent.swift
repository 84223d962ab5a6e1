import LogStream

/// Content in which the scanner cannot see secrets, so that `redact` must not copy it.
package enum OpaqueContent: Equatable {
  case archive
  case compressed
  /// UTF-16 or UTF-32 without a byte order mark at the start of the file.
  case wideText
  /// The length-prefixed frames of the engine's `local` driver or API stream.
  case frames
  case binary

  /// Bytes over which the share of non-text bytes is taken; a log may quote a shorter binary request.
  private static let window = 2048
  /// The number of consecutive UTF-16 or UTF-32 characters that counts as text.
  private static let minWideRun = 6

  /// The kind of a file that its first bytes show; nil where they may be text.
  package init?(head: [UInt8]) {
    let content = head.prefix(Self.window).drop { $0 == 0 }
    if head.starts(with: [0x50, 0x4B, 3, 4]) || head.starts(with: [0x37, 0x7A, 0xBC, 0xAF])
      || head.withUnsafeBytes({ TarHeader.isOne(ByteText($0)) })
    {
      self = .archive
    } else if Self.wideText(in: content) != nil {
      self = .wideText
    } else if head.count >= 8, head[0] <= 2, head[1] == 0, content.startIndex < 8 {
      self = .frames
    } else if content.count(where: { $0 == 0 }) * 10 > content.count, Self.hasControls(content) {
      self = .binary
    } else {
      return nil
    }
  }

  /// The first opaque content in a piece of a file, with its offset.
  package static func first(in piece: [UInt8]) -> (content: OpaqueContent, offset: Int)? {
    guard piece.contains(where: { $0 == 0 || isControl($0) }) else { return nil }
    if let offset = wideText(in: piece[...]) { return (.wideText, offset) }
    for offset in piece.indices where piece[offset] == 0x1F || piece[offset] >= 0x28 {
      let magic = magics.first { $0[0] == piece[offset] && piece[offset...].starts(with: $0) }
      if magic != nil { return (.compressed, offset) }
    }
    for start in stride(from: 0, to: piece.count, by: window) {
      let bytes = piece[max(0, min(start, piece.count - window))...].prefix(window)
      if hasControls(bytes), bytes.count(where: { $0 >= 0x80 }) * 4 > bytes.count {
        return (.binary, bytes.firstIndex(where: isControl) ?? start)
      }
    }
    return nil
  }

  /// What the content is and what to do about it.
  package var advice: String {
    switch self {
    case .archive:
      "an archive; unpack it and redact each file, or make a redacted bundle with logtriage collect"
    case .compressed: "compressed data inside the text; unpack it or cut it out"
    case .wideText:
      "UTF-16 or UTF-32 text without a byte order mark at the start; convert it to UTF-8"
    case .frames: "a binary log of the engine; redact the output of docker logs"
    case .binary: "binary content; only text can be redacted"
    }
  }

  /// The first bytes of gzip, zip, zstd and xz data.
  private static let magics: [[UInt8]] = [
    [0x1F, 0x8B, 8], [0x50, 0x4B, 3, 4], [0x28, 0xB5, 0x2F, 0xFD], [0xFD, 0x37, 0x7A, 0x58, 0x5A],
  ]

  /// Whether a byte is a control character that terminal output does not use; NUL is not counted.
  private static func isControl(_ byte: UInt8) -> Bool {
    byte > 0 && byte < 0x20 && !(0x07...0x0D).contains(byte) && byte != 0x1B
  }

  private static func hasControls(_ bytes: ArraySlice<UInt8>) -> Bool {
    bytes.count(where: isControl) * 25 > bytes.count
  }

  /// Where printable bytes begin to alternate with one NUL, or with three.
  private static func wideText(in bytes: ArraySlice<UInt8>) -> Int? {
    var (run, start, previous) = (0, 0, bytes.startIndex - 8)
    for index in bytes.indices where bytes[index] != 0 {
      let isPrintable = (0x20..<0x7F).contains(bytes[index])
      if isPrintable, index - previous == 2 || index - previous == 4 {
        if run == 0 { start = previous }
        run += 1
        if run == minWideRun { return start }
      } else {
        run = 0
      }
      previous = index
    }
    return nil
  }
}
