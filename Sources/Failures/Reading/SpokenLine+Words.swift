#if canImport(Glibc)
import Glibc
#elseif canImport(Musl)
import Musl
#else
import Darwin
#endif
import Findings

extension SpokenLine {
  /// The line with the words of its record; `reasons` are what the error fields of that say.
  func worded(
    _ text: UnsafeRawBufferPointer, message: UnsafeRawBufferPointer, reasons: [String],
    longest: Int = SpokenLine.longestSaid
  ) -> SpokenLine {
    var line = self
    line.written = Self.telling(
      text.firstLine.bounded(min(longest, Self.longestWritten), joint: " … "))
    // Some write the reason into a field of its own.
    let isTold =
      !reasons.isEmpty || loudness == .quiet && !message.isEmpty
      || SpeechMarks.found(in: message) == .failure
    line.said = (isTold ? message : text).bounded(longest)
    for reason in reasons where !line.said.contains(reason) {
      line.said += ": " + SecretCut.text(reason.prefix(longest))
    }
    return line
  }
}

extension UnsafeRawBufferPointer {
  var firstLine: UnsafeRawBufferPointer {
    guard let start = baseAddress, let end = memchr(start, 0x0A, count) else { return self }
    return UnsafeRawBufferPointer(start: start, count: UnsafeRawPointer(end) - start)
  }

  /// Whether folded bytes stand at a place, in any spelling.
  @inline(__always)
  func holds(_ folded: [UInt8], at place: Int) -> Bool {
    place + folded.count <= count
      && folded.indices.allSatisfy { self[place + $0].folded == folded[$0] }
  }

  /// The front and the end of a long text: a trace names its cause in its last lines.
  func bounded(_ most: Int, joint: String = "\n") -> String {
    guard count > most else { return String(decoding: self, as: UTF8.self) }
    return SecretCut.text(self, keeping: 0..<(most / 2)) + joint
      + SecretCut.text(self, keeping: (count - most / 2)..<count)
  }
}
