import Findings
import LogStream

/// One match, kept after its record is gone.
struct MatchSample: Codable {
  struct Value: Codable {
    var name: String
    var value: String
  }

  var evidence: Evidence
  var values: [Value]
  /// Whether the signature's version range could not be compared, since the record states none.
  var isUnsure: Bool

  init(
    _ captures: [Capture], of entry: CompiledSignature, _ record: Record, source: String,
    isUnsure: Bool
  ) {
    evidence = Excerpt.evidence(record, of: entry, source: source)
    values = captures.map { Value(name: entry.names[$0.name], value: Tally.value($0.text)) }
    self.isUnsure = isUnsure
  }

  /// A match that is counted already, of which only the time matters.
  init(countedAt time: Int64) {
    evidence = Evidence(source: "", time: Timestamp(nanoseconds: time))
    (values, isUnsure) = ([], false)
  }

  var nanoseconds: Int64? { evidence.time?.nanoseconds }

  /// Moves it behind lines of the same source that were counted apart.
  mutating func shift(lines: Int) {
    evidence.line = evidence.line.map { $0 + lines }
  }
}
