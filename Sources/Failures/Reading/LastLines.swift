import Findings

/// The last records of some sort that a container wrote.
///
/// Nearly all are forgotten again, so they stay bytes until somebody asks for them.
struct LastLines: Sendable {
  private struct Words {
    /// The front of the record's first line, and of its message.
    var written: [UInt8] = []
    var said: [UInt8] = []
    /// All else of the line.
    var frame: CandidateLine
    var kind: UInt64?
  }

  /// Those of earlier parts of the log.
  private var told: [CandidateLine] = []
  private var heard: [Words] = []

  /// So many bytes of each are kept.
  static let longest = 300

  init(_ told: [CandidateLine] = []) { self.told = told }

  /// Notes a record, of which `frame` has everything but the words.
  ///
  /// One of a kind that is there is counted.
  mutating func hear(
    _ written: UnsafeRawBufferPointer, _ said: UnsafeRawBufferPointer, _ frame: CandidateLine,
    kind: UInt64? = nil, most: Int
  ) {
    if let kind, let place = heard.firstIndex(where: { $0.kind == kind }) {
      heard[place].frame.repeats(at: frame.time, record: frame.first, line: frame.line)
      return
    }
    var place = heard.count
    if place < most {
      heard.append(Words(frame: frame, kind: kind))
    } else {
      place = 0
      for other in heard.indices where heard[other].frame.last < heard[place].frame.last {
        place = other
      }
      (heard[place].frame, heard[place].kind) = (frame, kind)
    }
    heard[place].written.overwrite(with: written, limit: Self.longest)
    heard[place].said.overwrite(with: said, limit: Self.longest)
  }

  /// The last ones, in the order of the log.
  func lines(most: Int) -> [CandidateLine] {
    let heard = heard.map { words in
      var line = words.frame
      line.written = CandidateLine.telling(String(decoding: words.written, as: UTF8.self))
      line.said = String(decoding: words.said, as: UTF8.self)
      return line
    }
    return Self.last(told + heard, most)
  }

  /// Those of two parts of a log, with equal kinds as one where there are kinds.
  static func joined(
    _ earlier: [CandidateLine], _ later: [CandidateLine], kind: ((CandidateLine) -> UInt64)? = nil,
    most: Int
  ) -> LastLines {
    var all = earlier
    for line in later {
      if let kind, let place = all.firstIndex(where: { kind($0) == kind(line) }) {
        all[place].merge(line)
      } else {
        all.append(line)
      }
    }
    return LastLines(last(all, most))
  }

  private static func last(_ lines: [CandidateLine], _ most: Int) -> [CandidateLine] {
    lines.sorted { $0.last < $1.last }.suffix(most).sorted { $0.first < $1.first }
  }
}

extension [UInt8] {
  /// Becomes the front of a text, in the memory that it has.
  fileprivate mutating func overwrite(with text: UnsafeRawBufferPointer, limit: Int) {
    removeAll(keepingCapacity: true)
    // Not a slice, which would be copied byte by byte.
    append(
      contentsOf: UnsafeRawBufferPointer(
        start: text.baseAddress, count: Swift.min(limit, text.count)))
  }
}
