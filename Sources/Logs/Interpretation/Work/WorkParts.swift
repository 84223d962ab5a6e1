import Basics
import Findings
import LogStream
import Rules

/// What one record says about a request or a job: the general reading, corrected by formats.
struct WorkParts {
  var method: ByteText?
  var path: ByteText?
  var status: Int?
  var job: ByteText?
  var statement: ByteText?
  private(set) var category = WorkCategory.served
  private(set) var isStep = false
  /// Whether a format says that a request without a status got no response.
  private(set) var isUnanswered = false
  var outcome: WorkOutcome?
  var seconds: Double?
  var id: ByteText?
  var client: ByteText?
  var level: Level?
  /// Values that count only beside a method, since their keys do not say what they are.
  var possiblePath: ByteText?
  var possibleStatus: Int?
  /// A duration whose unit only a format can give.
  private var bareDuration: Double?
  /// Whether a format has named a part, so that the record is about work however little it has.
  private(set) var isDeclared = false
  var hasProtocol = false
  /// Whether it has the common log format, and so is a request even without a path.
  var isCommonLog = false
  /// Whether it has a field or a column where a status would stand.
  var hasPlaceForStatus = false
  /// Whether a plain line has several words in a row that are no part of the work.
  var hasSentence = false

  /// No work takes years, so a longer duration is a time since 1970.
  static let maxSeconds: Double = 1e8
  private static let maxDepth = 3

  var namesWork: Bool { job != nil || method != nil && path != nil }

  /// Whether it looks like the end of a request, but has no status.
  var lacksStatus: Bool {
    status == nil
      && (isCommonLog || hasPlaceForStatus && method != nil && path != nil && !hasSentence)
  }

  /// Nil for a record without a request that no format may match, as most records are.
  init?(
    _ record: Record, _ matcher: borrowing SignatureMatcher, _ notes: inout ShapeNotes,
    _ columns: inout StatusColumns
  ) {
    if record.text.hasPrefix("#"), let entry = SlowLogEntry(record.text) {
      (category, statement) = (.query, entry.statements)
      set(.duration, to: entry.queryTime, unit: 1)
      if entry.hasFailed { outcome = .failed }
      return
    }
    let formats = matcher.formats(for: record)
    let line = record.text.mainLine
    let isKnownShape = notes.request != nil
    let layout = notes.request ?? RequestLayout(of: line)
    notes.request = layout
    if record.fields.isEmpty, let quoted = layout.quoted,
      let common = CommonLogLine(line, request: quoted)
    {
      read(common, of: line, &columns)
    } else {
      // An error of nginx only cites its request, whose end is in the access log.
      let isCited = layout.citesRequest && record.level ?? .info >= .warning
      let hasMethod = layout.hasMethod && !isCited
      guard hasMethod || !formats.isEmpty else { return nil }
      record.fields.forEachRaw { name, value in read(name, value, depth: 0, &columns) }
      let isJSON = !record.fields.isEmpty && line.hasPrefix("{")
      let hasMessage = record.message.count < record.text.count || !isJSON
      if record.fields.isEmpty, isKnownShape {
        read(words: line, steps: &notes.words, &columns)
      } else if record.fields.isEmpty || hasMethod && (method == nil || status == nil && hasMessage)
      {
        read(words: isJSON ? record.message.firstLine : line, &columns)
      }
    }
    if method != nil { path = path ?? possiblePath }
    if method != nil, path != nil, Self.isUsual(possibleStatus ?? 0) {
      status = status ?? possibleStatus
    }
    for index in formats { apply(matcher.index.formats[index], to: record) }
  }

  private mutating func read(
    _ name: ByteText, _ value: ByteText, depth: Int, _ columns: inout StatusColumns
  ) {
    if value.hasPrefix("{") {
      guard depth < Self.maxDepth, !name.hasSuffix("eaders") else { return }
      RecordFields.forEachRaw(in: value) { name, value in
        read(name, value, depth: depth + 1, &columns)
      }
    } else if !take(value, under: name), method == nil, value.byte(1).isUpper,
      value.prefix(before: " ").isMethod
    {
      read(words: value, &columns)
    }
  }

  /// Takes a value by the meaning of its key, unless an earlier one has filled that part.
  mutating func take(_ value: ByteText, under key: ByteText) -> Bool {
    guard !value.isEmpty, !value.equals("-"), !value.equals("null") else { return false }
    var meaning = WorkWords.keys[key]
    if meaning == nil, let dot = key.lastIndex(of: UInt8(ascii: ".")) {
      meaning = WorkWords.keys[key.dropping(dot + 1)]
    }
    switch meaning {
    case .key(.method, _) where WorkWords.values[value] == .method: method = method ?? value
    case .key(.path, _) where value.isPath: if path?.hasPrefix("/") != true { path = value }
    case .key(.status, _) where value.status != nil: status = status ?? value.status
    case .code where value.status != nil, .key(.outcome, _) where value.status != nil:
      possibleStatus = possibleStatus ?? value.status
    case .key(.status, _) where value.byte(value.count - 1).isDigit: hasPlaceForStatus = true
    case .key(.status, _), .key(.outcome, _): set(.outcome, to: value)
    case .key(.duration, let unit) where seconds == nil: set(.duration, to: value, unit: unit)
    case .key(.job, _): job = job ?? value
    case .key(.id, _): id = id ?? value
    case .key(.client, _): client = client ?? value
    default:
      if method == nil, value.isMethod { method = value }
      if value.hasPrefix("/") { possiblePath = possiblePath ?? value }
      return false
    }
    return true
  }

  private mutating func set(_ part: LogFormat.Part, to value: ByteText, unit: Double? = nil) {
    switch part {
    case .method: method = value
    case .path: path = value
    case .status: status = value.status
    case .job: job = value
    case .statement: statement = value
    case .id: id = value
    case .client: client = value
    case .level: level = LevelWord.level(ofField: value)
    case .outcome: if case .outcome(let known) = WorkWords.values[value] { outcome = known }
    case .duration:
      seconds = value.duration()?.seconds
      guard let number = value.number(at: 0), number.end == value.count else { return }
      bareDuration = number.value
      seconds = unit.flatMap(bareSeconds)
    }
  }

  /// Nil for a number so large that it is a time since 1970.
  private func bareSeconds(inUnit unit: Double) -> Double? {
    guard let bareDuration, bareDuration * unit < Self.maxSeconds else { return nil }
    return bareDuration * unit
  }

  private mutating func apply(_ format: LogFormat, to record: Record) {
    guard let values = format.values(in: record) else { return }
    // The general reader may have taken values of the statement for a job or its outcome.
    if category != .query, format.category == .query { (job, outcome) = (nil, nil) }
    for (part, value) in values {
      set(part, to: part == .statement ? Self.wholeStatement(value, in: record) : value)
      if part == .duration { seconds = seconds ?? value.clockDuration }
      if part == .status || part == .path { isDeclared = true }
    }
    if let unit = format.unit, bareDuration != nil { seconds = bareSeconds(inUnit: unit) }
    outcome = format.outcome ?? outcome
    level = format.level ?? level
    category = format.category ?? category
    isStep = isStep || format.isStep
    if format.outcome == .abandoned, status == nil, method != nil, path != nil {
      (status, isUnanswered) = (499, true)
    }
  }

  /// A template stops at the end of a line; a statement ends with its message, or its string of JSON.
  private static func wholeStatement(_ start: ByteText, in record: Record) -> ByteText {
    if record.text.hasPrefix("{"), record.text.range(of: start)?.upperBound == record.text.count {
      var isEscaped = false
      return start[0..<(JSONObjectScanner.stringEnd(start, 0, &isEscaped) ?? start.count)]
    }
    guard let range = record.message.range(of: start), record.message.byte(range.upperBound) == 0x0A
    else { return start }
    return record.message.dropping(range.lowerBound)
  }
}

extension RequestLayout {
  fileprivate init(of line: ByteText) {
    let hasMethod = line[0..<16_384].startOfMethod != nil
    self.init(
      quoted: CommonLogLine.request(in: line), hasMethod: hasMethod,
      citesRequest: hasMethod && line.contains(", server: ") && line.contains(", request: \""))
  }
}
