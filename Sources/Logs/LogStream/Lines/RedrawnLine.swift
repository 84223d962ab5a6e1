import Basics

/// Takes a line apart that a program has drawn several times, as for a progress bar.
///
/// A frame is the text between two carriage returns.
enum RedrawnLine {
  /// How much of a frame is searched for progress, and for a record behind it.
  private static let maxFrameBytes = 1024
  private static let maxHeaderBytes = 160

  /// Passes the lines that a reader needs: all frames but progress that the next one replaces.
  ///
  /// A carriage return within a message stays: in `bash\r: not found`, it is the fault.
  static func forEachLine(of line: ByteText, _ body: (ByteText) -> Void) {
    guard isRedrawn(line) else { return body(line) }
    var waiting: ByteText?
    forEachFrame(of: line) { whole in
      let start = recordStart(in: whole)
      let frame = whole[0..<(start ?? whole.count)]
      if let earlier = waiting, !isReplaced(earlier, by: frame) { body(earlier) }
      waiting = start == nil ? frame : nil
      guard let start else { return }
      body(frame)
      body(whole.dropping(start))
    }
    if let waiting { body(waiting) }
  }

  private static func forEachFrame(of line: ByteText, _ body: (ByteText) -> Void) {
    var start = 0
    while start < line.count {
      let frame = line.dropping(start).prefix(before: "\r")
      if frame.skippingBlanks(from: 0) < frame.count { body(frame) }
      start += frame.count + 1
    }
  }

  private static func isRedrawn(_ line: ByteText) -> Bool {
    // A log shipper's entry may hold several lines with the line ends of Windows.
    guard line.firstIndex(of: 0x0D) != nil, line.firstIndex(of: 0x0A) == nil else { return false }
    var isFound = line.hasPrefix("\r")
    var earlier: ByteText?
    forEachFrame(of: line) { frame in
      if !isFound, let earlier {
        isFound = percentEnd(in: earlier) != nil || areAlike(earlier, frame) || beginsRecord(frame)
      }
      earlier = frame
    }
    return isFound
  }

  private static func isReplaced(_ frame: ByteText, by next: ByteText) -> Bool {
    guard TextHeader.parse(frame).level ?? .info < .warning, TraceRules.opening(frame) == .none
    else { return false }
    return areAlike(frame, next) || percentEnd(in: frame) != nil && percentEnd(in: next) != nil
  }

  /// Whether two frames begin with the same letters, for at least half of their length.
  private static func areAlike(_ left: ByteText, _ right: ByteText) -> Bool {
    func letters(_ frame: ByteText) -> [UInt8] {
      frame[0..<maxHeaderBytes].array.filter(\.isLetter)
    }
    let (first, second) = (letters(left), letters(right))
    let shared = zip(first, second).prefix { $0 == $1 }.count
    return shared * 2 >= max(first.count, second.count)
  }

  /// The offset after the first `45%`; `%20` is part of an address.
  private static func percentEnd(in frame: ByteText) -> Int? {
    guard let mark = frame[0..<maxFrameBytes].firstIndex(of: UInt8(ascii: "%")),
      frame.byte(mark - 1).isDigit || frame.byte(mark - 1) == 0x20 && frame.byte(mark - 2).isDigit,
      frame.byte(mark + 1).hexValue == nil || frame.byte(mark + 2).hexValue == nil
        || beginsRecord(frame.dropping(mark + 1))
    else { return nil }
    return mark + 1
  }

  /// The offset of a record that was written directly behind the progress.
  private static func recordStart(in frame: ByteText) -> Int? {
    let front = frame[0..<maxFrameBytes]
    // tqdm ends with its rate.
    if let rate = front.firstIndex(of: "/s]").map({ $0 + 3 })
      ?? front.firstIndex(of: "/it]").map({ $0 + 4 }), frame.byte(rate) > 0x20
    {
      return rate
    }
    let percent = percentEnd(in: frame)
    guard !beginsRecord(frame) || percent != nil && !frame.hasPrefix("{") else { return nil }
    return ((percent ?? 1)..<front.count).first { at in
      let rest = frame.dropping(at)[0..<maxHeaderBytes]
      // Elsewhere, a level is a word of the frame itself.
      let followsProgress =
        "%])|".utf8.contains(frame.byte(at - 1)) || frame[0..<at].hasSuffix("..")
      return followsProgress && beginsRecord(rest) || rest.hasPrefix("Traceback (")
        || InstantParser.dateTime(rest, at: 0) != nil && TextHeader.parse(rest).level != nil
          && frame.byte(at - 1) != UInt8(ascii: "[")
    }
  }

  private static func beginsRecord(_ text: ByteText) -> Bool {
    let front = text[0..<maxHeaderBytes]
    if front.hasPrefix("{\"") || TraceRules.opening(front) != .none {
      return true
    }
    guard front.byte(0).isAlphanumeric || front.hasPrefix("[") else { return false }
    let header = TextHeader.parse(front)
    return header.isPresent && (header.time != nil || header.level != nil)
  }
}
