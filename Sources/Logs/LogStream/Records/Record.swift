/// The severity of a record.
@usableFromInline package enum Level: String, CaseIterable, Comparable, Sendable {
  case trace, debug, info, warning, error, fatal

  @inlinable package static func < (left: Level, right: Level) -> Bool {
    left.rank < right.rank
  }

  /// Its index in `allCases`.
  @inlinable package var rank: Int {
    switch self {
    case .trace: 0
    case .debug: 1
    case .info: 2
    case .warning: 3
    case .error: 4
    case .fatal: 5
    }
  }
}

/// One log entry of one container, valid only during the callback that receives it.
package struct Record {
  /// The source of `time`; the engine's timestamp wins, because all containers of a host share its
  /// clock.
  package enum Clock: Sendable {
    case engine, application
  }

  /// The output stream, if the format records it.
  package enum Stream: Sendable {
    case standardOutput, standardError
  }

  /// Nanoseconds since 1970-01-01T00:00:00Z, where known.
  package var time: Int64?
  package var clock: Clock?
  /// The application's own timestamp; for a JSON line with an engine timestamp, only with
  /// `readsBothClocks`.
  package var applicationTime: Int64?
  package var level: Level?
  package var stream: Stream?
  /// The container or service as the input names it (compose prefix, file name); nil if unknown.
  package var container: String? { lines.takeUnretainedValue().name }
  /// Unmanaged, so that a record is copied without counting references.
  private let lines: Unmanaged<ContainerLines>
  /// The 1-based number of the record's first line in its input.
  package var line: Int
  /// For each line of `text`, its distance from `line` in the input; empty for one input line.
  ///
  /// The lines of other containers may come between them, and a long record loses its middle.
  package var lineOffsets: [Int] { lentLineOffsets.isEmpty ? [] : Array(lentLineOffsets) }
  var lentLineOffsets = UnsafeBufferPointer<Int>(start: nil, count: 0)
  /// The 0-based byte offset of the record's first line in its input.
  package var offset: Int
  /// Which file of a rotated set the record starts in, 0-based in reading order.
  package var file = 0
  /// The application's own text: container prefixes removed, pieces joined, ANSI codes removed.
  package var text: ByteText
  /// The message within `text`: the `msg` of a structured record, else what follows time and level.
  package var message: ByteText
  /// The fields of a structured record (JSON or logfmt); empty for plain text.
  package var fields: RecordFields

  init(
    line: Int, offset: Int, text: ByteText, message: ByteText,
    fields: RecordFields = RecordFields(), time: Int64? = nil,
    level: Level? = nil, stream: Stream? = nil, of container: ContainerLines
  ) {
    self.line = line
    self.offset = offset
    self.text = text
    self.message = message
    self.fields = fields
    self.time = time
    self.level = level
    self.stream = stream
    lines = .passUnretained(container)
  }
}
