import LogStream
import Matching
import YAML

/// The one search of a record: its hits name the signatures to try, and give the record its mark.
///
/// One value serves all records of a matcher, so a search of a known shape allocates nothing.
struct RecordSearch: Sendable {
  /// A keyword or a phrase in the record's text.
  private struct MarkedRange {
    let range: Range<Int>
    let mark: Keywords.Mark
    let isKeyword: Bool
  }

  private let table: LiteralTable
  /// Each candidate of the last record once, in no set order.
  private(set) var candidates: [SignatureCandidate] = []
  private(set) var formats: [Int] = []
  private(set) var secretCues = SecretCues()
  /// Decoded values count as if they stood behind the text.
  private var marks: [MarkedRange] = []
  private var messageRange = 0..<0
  private var shapes: ShapeCache
  private var slotOfRecord = 0

  init(_ index: RuleIndex) {
    table = index.table.value
    shapes = ShapeCache(maxShapes: index.maxShapes)
  }

  /// What is known of the shape of the last record.
  var notes: ShapeNotes {
    get { shapes[notesAt: slotOfRecord] }
    set { shapes[notesAt: slotOfRecord] = newValue }
  }

  /// Searches the text of a record, and those of its `texts` that had escapes to decode.
  mutating func search(_ record: Record, _ texts: SearchedTexts) {
    if !candidates.isEmpty { candidates.removeAll(keepingCapacity: true) }
    if !marks.isEmpty { marks.removeAll(keepingCapacity: true) }
    if !formats.isEmpty { formats.removeAll(keepingCapacity: true) }
    secretCues = SecretCues()
    shapes.makeRoom()
    slotOfRecord = scan(record.text, at: 0)
    var end = record.text.count
    messageRange = record.text.range(of: record.message) ?? end..<(end + record.message.count)
    texts.forEach { text in
      guard record.text.range(of: text) == nil else { return }
      _ = scan(text, at: end)
      end += text.count
    }
    if formats.count > 1 { formats.sort() }
  }

  /// The mark of the last record's message, or of all of its text.
  func mark(of record: Record, isMessageOnly: Bool) -> Keywords.Mark? {
    isMessageOnly
      ? mark(of: record.message, at: messageRange)
      : mark(of: record.text, at: 0..<record.text.count)
  }

  /// Whether the start of the last record's message has a keyword of failure.
  var isFailureInMessage: Bool {
    let start = messageRange.prefix(Keywords.maxBytes)
    return marks.contains { $0.isKeyword && $0.mark == .failure && start.overlaps($0.range) }
  }

  /// Adds the hits of a text, and returns the slot of its shape.
  private mutating func scan(_ text: ByteText, at base: Int) -> Int {
    let table = table
    let slot = shapes.slot(of: text, in: table)
    for index in shapes.hitIndices(at: slot) {
      let hit = shapes.hits[index]
      guard table.hasDigits(of: hit, in: text) else { continue }
      let start = base + hit.offset
      switch table.targets[hit.literal] {
      case .signature(let candidate): add(candidate)
      case .format(let index): if !formats.contains(index) { formats.append(index) }
      case .secretCue: if base == 0 { secretCues.add(wordAt: hit.offset, of: text) }
      case .keyword(let mark, let length):
        marks.append(MarkedRange(range: start..<(start + length), mark: mark, isKeyword: true))
      case .phrase(let mark, let length):
        marks.append(MarkedRange(range: start..<(start + length), mark: mark, isKeyword: false))
      }
    }
    return slot
  }

  private mutating func add(_ candidate: SignatureCandidate) {
    let known = candidates.firstIndex {
      $0.number == candidate.number && $0.isSequence == candidate.isSequence
    }
    guard let known else { return candidates.append(candidate) }
    candidates[known].templates.formUnion(candidate.templates)
  }

  /// Only the start of a text counts, but a long stack trace names its failure at the end.
  private func mark(of text: ByteText, at range: Range<Int>) -> Keywords.Mark? {
    guard !marks.isEmpty else { return nil }
    if text.count > Keywords.maxBytes, text.firstIndex(of: 0x0A) != nil,
      mark(in: range.suffix(Keywords.maxBytes)) == .failure
    {
      return .failure
    }
    return mark(in: range.prefix(Keywords.maxBytes))
  }

  private func mark(in range: Range<Int>) -> Keywords.Mark? {
    let hits = marks.lazy.filter {
      $0.range.lowerBound >= range.lowerBound && $0.range.upperBound <= range.upperBound
    }
    var ofKeywords: Keywords.Mark?
    var readyPhrase = 0..<0
    for hit in hits {
      if hit.isKeyword {
        ofKeywords = max(ofKeywords ?? hit.mark, hit.mark)
      } else if hit.mark == .failure {
        return .failure
      } else if (hit.range.count, readyPhrase.lowerBound) > (
        readyPhrase.count, hit.range.lowerBound
      ) {
        readyPhrase = hit.range
      }
    }
    guard !readyPhrase.isEmpty else { return ofKeywords }
    guard ofKeywords == .failure else { return ofKeywords ?? .activity }
    // `Waiting for connections` is a ready line, unless the rest of it reports a failure.
    let failsElsewhere = hits.contains { $0.mark == .failure && !readyPhrase.overlaps($0.range) }
    return failsElsewhere ? .failure : .activity
  }
}
