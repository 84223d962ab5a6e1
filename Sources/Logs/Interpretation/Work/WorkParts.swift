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
  /// Whether a plain line has several words in a row that are no part of the work.
  var hasSentence = false

  private static let maxDepth = 3

  var namesWork: Bool { job != nil || method != nil && path != nil }

  /// Nil for a record without a method that no format may match, as most records are.
  init?(_ record: Record, _ matcher: borrowing SignatureMatcher) {
    let formats = matcher.formats(for: record)
    let line = record.text.mainLine
    let methodStart = line[0..<16_384].startOfMethod
    guard methodStart != nil || !formats.isEmpty else { return nil }
    record.fields.forEachRaw { name, value in read(name, value, depth: 0) }
    let isJSON = !record.fields.isEmpty && line.hasPrefix("{")
    let hasMessage = record.message.count < record.text.count || !isJSON
    if record.fields.isEmpty || methodStart != nil && (method == nil || status == nil && hasMessage)
    {
      read(words: isJSON ? record.message.firstLine : line, method: isJSON ? nil : methodStart)
    }
    if method != nil { path = path ?? possiblePath }
    if method != nil, path != nil, Self.isUsual(possibleStatus ?? 0) {
      status = status ?? possibleStatus
    }
    for index in formats { apply(matcher.index.formats[index], to: record) }
  }

  private mutating func read(_ name: ByteText, _ value: ByteText, depth: Int) {
    if value.hasPrefix("{") {
      guard depth < Self.maxDepth, !name.hasSuffix("eaders") else { return }
      RecordFields.forEachRaw(in: value) { name, value in read(name, value, depth: depth + 1) }
    } else if !take(value, under: name), method == nil, value.byte(1).isUpper,
      value.prefix(before: " ").isMethod
    {
      read(words: value, method: nil)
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
    case .id: id = value
    case .client: client = value
    case .level: level = LevelWord.level(ofField: value)
    case .outcome: if case .outcome(let known) = WorkWords.values[value] { outcome = known }
    case .duration:
      seconds = value.duration()?.seconds
      // A larger number is a time since 1970.
      guard let number = value.number(at: 0), number.end == value.count, number.value < 1e12 else {
        return
      }
      (bareDuration, seconds) = (number.value, unit.map { $0 * number.value })
    }
  }

  private mutating func apply(_ format: LogFormat, to record: Record) {
    guard let values = format.values(in: record) else { return }
    for (part, value) in values {
      set(part, to: value)
      if part == .status || part == .path { isDeclared = true }
    }
    if let unit = format.unit, let bareDuration { seconds = bareDuration * unit }
    outcome = format.outcome ?? outcome
    level = format.level ?? level
  }
}
