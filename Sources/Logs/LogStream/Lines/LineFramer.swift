/// One line of an input, borrowed and without its newline.
package struct FramedLine {
  package var text: ByteText
  /// 0-based offset of its first byte in the input.
  var offset: Int
  /// The 1-based line number.
  package var number: Int
  /// False for a last line without a newline.
  var isTerminated: Bool
  /// Bytes of the line beyond the cap, which are not in `text`.
  var cut: Int
}

/// Splits chunks of any size into lines, with bounded memory.
///
/// A line longer than `lineLimit` is emitted once, truncated to that length. Its end is kept too
/// if that is a text of its own: the last frames of a progress bar, or what follows a run of NUL.
package struct LineFramer {
  package static let lineLimit = 1 << 20

  package let buffer = ByteStore(capacity: 1 << 18)
  /// Start of the unread part, and how far it has been searched for a newline.
  private var start = 0
  private var searched = 0
  /// The offset of the first unread byte in the input.
  private(set) var offset = 0
  private var number = 1
  /// Bytes of the present over-long line that were dropped so far.
  private var dropped = 0
  private let limit: Int
  private let shortened = ByteStore()
  /// How much of the end of an over-long line is looked at.
  private var endLength: Int { min(8 << 10, limit / 2) }

  package init(lineLimit: Int = LineFramer.lineLimit) {
    limit = lineLimit
  }

  /// The bytes not yet returned as lines.
  package var unread: ByteText { buffer.text.dropping(start) }

  /// Skips bytes that are not read as lines: a byte order mark, a binary frame.
  mutating func skip(_ length: Int) {
    start += length
    searched = max(searched, start)
    offset += length
  }

  /// Discards the bytes that were read, to make room for the next chunk.
  package mutating func compact() {
    guard start > 0 else { return }
    buffer.removeFirst(start)
    searched -= start
    start = 0
  }

  /// The next whole line, or nil when more bytes are needed.
  package mutating func next(atEnd: Bool) -> FramedLine? {
    let text = buffer.text
    let newline = text.firstIndex(of: UInt8(ascii: "\n"), from: searched)
    guard let end = newline ?? (atEnd && start < text.count ? text.count : nil) else {
      searched = text.count
      if text.count - start > limit + endLength { dropExcess() }
      return nil
    }
    let kept = min(end - start, limit)
    let line = FramedLine(
      text: kept < end - start ? shorten(text[start..<end]) : text[start..<end], offset: offset,
      number: number,
      isTerminated: newline != nil, cut: dropped + end - start - kept)
    let next = newline == nil ? end : end + 1
    offset += dropped + next - start
    (start, searched, dropped) = (next, next, 0)
    number += 1
    return line
  }

  private func shorten(_ line: ByteText) -> ByteText {
    let last = line.dropping(line.count - endLength)
    guard let own = last.nulRun()?.lowerBound ?? last.dropping(last: "\r").firstIndex(of: 0x0D)
    else { return line[0..<limit] }
    shortened.removeAll()
    shortened.append(line[0..<(limit - (last.count - own))])
    shortened.append(last.dropping(own))
    return shortened.text
  }

  /// Keeps the first `limit` bytes of an unfinished line and its end, and counts the rest.
  private mutating func dropExcess() {
    let last = buffer.text.dropping(buffer.count - endLength).array
    dropped += buffer.count - start - limit - last.count
    buffer.truncate(to: start + limit)
    last.withByteText { buffer.append($0) }
    searched = buffer.count
  }
}
