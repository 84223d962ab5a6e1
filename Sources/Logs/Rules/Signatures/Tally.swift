import Findings
import LogStream

/// What one signature has found in one service so far; adding two gives both together.
struct Tally: Sendable {
  private(set) var count = 0
  private var first: Int64?
  private var last: Int64?
  /// Sorted, at most `Finding.maxSamples`.
  private var samples: [Evidence] = []
  private var values: [SmallestValues] = []
  private var mentions: Mentions?
  private var lastLines: LastLines?

  private static let maxValueLength = 256  // bytes

  /// Counts a record.
  mutating func add(
    _ captures: [Capture], of entry: CompiledSignature, _ record: Record, source: String
  ) {
    count += 1
    if let time = record.time { extend(to: time) }
    if mayKeep(time: record.time, source: source, line: record.line) {
      add(sample: Excerpt.evidence(record, of: entry, source: source))
    }
    for capture in captures {
      let (index, text) = (
        index(of: entry.names[capture.name]), capture.text[0..<Self.maxValueLength]
      )
      if text.isASCII { values[index].insert(text) } else { values[index].insert(text.string) }
    }
  }

  /// Notes what a record that was counted is about, and its line if it has no time.
  mutating func mention(_ thing: String?, in record: Record, source: String) {
    guard let time = record.time else {
      if lastLines == nil { lastLines = LastLines() }
      lastLines?.add(line: record.line, of: source, about: thing ?? "")
      return
    }
    guard let thing else { return }
    if mentions == nil { mentions = Mentions() }
    mentions?.add(thing, at: time)
  }

  /// Counts a record that was seen before.
  mutating func add(_ sighting: MatchSample) {
    count += 1
    if let time = sighting.nanoseconds { extend(to: time) }
    add(sample: sighting.evidence)
    for value in sighting.values { add(value.value, to: value.name) }
  }

  mutating func merge(_ other: Tally) {
    count += other.count
    if let time = other.first { extend(to: time) }
    if let time = other.last { extend(to: time) }
    for sample in other.samples { add(sample: sample) }
    if let more = other.mentions {
      if mentions == nil { mentions = Mentions() }
      mentions?.merge(more)
    }
    if let more = other.lastLines {
      if lastLines == nil { lastLines = LastLines() }
      lastLines?.merge(more)
    }
    for list in other.values {
      for value in list.strings { add(value, to: list.name) }
    }
  }

  /// Moves its line numbers behind lines of the same source that were counted apart.
  mutating func shift(lines: Int) {
    for index in samples.indices { samples[index].line = samples[index].line.map { $0 + lines } }
    lastLines?.shift(by: lines)
  }

  private mutating func extend(to time: Int64) {
    first = min(first ?? time, time)
    last = max(last ?? time, time)
  }

  func finding(_ signature: Rule, service: String) -> Finding {
    var finding = Finding(
      id: signature.id, kind: .log, severity: signature.severity, title: signature.title,
      proves: signature.claim, subject: .service(service), count: count,
      first: first.map { Timestamp(nanoseconds: $0) },
      last: last.map { Timestamp(nanoseconds: $0) },
      samples: samples, values: valuesByName, condition: signature.condition)
    if !signature.about.isEmpty { finding.mentions = mentions ?? Mentions() }
    finding.lastLines = lastLines
    return signature.advising(finding)
  }

  /// Whether a record is early enough to be a sample: most of a flood are not.
  private func mayKeep(time: Int64?, source: String, line: Int) -> Bool {
    guard samples.count >= Finding.maxSamples else { return true }
    let last = samples.count - 1
    let (time, latest) = (time ?? .max, samples[last].time?.nanoseconds ?? .max)
    if time != latest { return time < latest }
    return source == samples[last].source
      ? line <= samples[last].line ?? .max : source < samples[last].source
  }

  private mutating func add(sample: Evidence) {
    if let latest = samples.last, samples.count == Finding.maxSamples, latest < sample { return }
    guard !samples.contains(sample) else { return }
    samples.append(sample)
    samples.sort()
    if samples.count > Finding.maxSamples { samples.removeLast() }
  }

  private mutating func add(_ value: String, to name: String) {
    let index = index(of: name)
    values[index].insert(value)
  }

  private mutating func index(of name: String) -> Int {
    if let index = values.indices.first(where: { values[$0].name == name }) { return index }
    values.append(SmallestValues(name: name))
    return values.count - 1
  }

  private var valuesByName: [String: [String]] {
    Dictionary(values.map { ($0.name, $0.strings.sorted()) }) { first, _ in first }
  }

  static func value(_ text: ByteText) -> String {
    text.string(limit: maxValueLength)
  }
}

extension Tally: Codable {
  private struct Stored: Codable {
    var count: Int
    var first: Int64?
    var last: Int64?
    var samples: [Evidence]
    var values: [String: [String]]
    var mentions: Mentions?
    var lastLines: LastLines?
  }

  init(from decoder: any Decoder) throws {
    let stored = try Stored(from: decoder)
    (count, first, last) = (stored.count, stored.first, stored.last)
    (samples, mentions, lastLines) = (stored.samples, stored.mentions, stored.lastLines)
    for (name, list) in stored.values {
      for value in list { add(value, to: name) }
    }
  }

  func encode(to encoder: any Encoder) throws {
    try Stored(
      count: count, first: first, last: last, samples: samples, values: valuesByName,
      mentions: mentions, lastLines: lastLines
    )
    .encode(to: encoder)
  }
}
