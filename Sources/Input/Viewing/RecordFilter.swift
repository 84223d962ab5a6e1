import Findings
package import Intake
import Interpretation
import LogStream

/// Chooses records by time, words, errors and fields, with their neighbours.
package struct RecordFilter {
  package var wantsErrorsOnly: Bool = false
  package var conditions: [FieldCondition] = []
  private var seenFields: Set<String> = []
  /// The fields whose condition some record has met.
  private var matchedFields: Set<String> = []
  private let period: ClosedRange<Int64>?
  private let words: [[UInt8]]
  /// Nil unless there are words that the bytes of a record can rule out.
  let sieve: WordSieve?
  /// The number of neighbours on each side of a match.
  let context: Int
  var window: ContextWindow<ViewedRecord>

  /// Takes the resolved times and the words of a selection; without one, every record passes.
  package init(_ chosen: ChosenLogs? = nil, context: Int = 0) {
    let since = chosen?.since?.nanoseconds ?? .min
    var until = chosen?.until?.nanoseconds ?? .max
    // A time in whole seconds includes that second.
    if until % 1_000_000_000 == 0 {
      until = until.addingReportingOverflow(999_999_999).partialValue
    }
    period = since <= until ? since...until : nil
    words = chosen?.selection.words.map { $0.utf8.map(RecordChoice.folded) } ?? []
    (sieve, self.context) = (WordSieve(words), context)
    window = ContextWindow(count: context)
  }

  /// A message for each field of the conditions that no record has had.
  package var problems: [String] {
    conditions.map(\.name).filter { !seenFields.contains($0) }.map { name in
      "--where: no line has a field \(name) to compare; --json shows the fields of each line"
    }
  }

  /// What to type instead of each condition that may have matched nothing because of its syntax.
  package var hints: [String] {
    conditions.filter { !matchedFields.contains($0.name) }.compactMap(\.hintWithoutMatch)
  }

  /// As in the analysis, a log without times is shown whole.
  func includes(_ time: Int64?) -> Bool {
    time.map { time in period?.contains(time) == true } ?? true
  }

  var choosesByTimeAlone: Bool { !wantsErrorsOnly && conditions.isEmpty && words.isEmpty }

  func needsEvents(for writer: RecordWriter) -> Bool { writer.form != .raw || !choosesByTimeAlone }

  /// Whether a record that is no match is neither due as a neighbour, nor needed for a message.
  var mayOmitMisses: Bool {
    window.missing == 0
      && conditions.allSatisfy { condition in matchedFields.contains(condition.name) }
  }

  /// Decides on a shell's remark, or on a record where `needsEvents` is false.
  func matches(uninterpreted record: ViewedRecord, _ writer: RecordWriter) -> Bool {
    !wantsErrorsOnly && conditions.isEmpty
      && (words.isEmpty || hasWord(writer.shownText(of: record)))
  }

  /// Gives a record the summary of its event, and decides on it.
  mutating func matches(
    _ record: inout ViewedRecord, _ event: LogEvent, _ interpreter: TextInterpreter,
    _ writer: RecordWriter
  ) -> Bool {
    interpreter.readsErrors = writer.form == .json || conditions.contains(where: \.isAboutError)
    record.event = interpreter.summary(of: event)
    record.level = event.record.level
    guard conditions.isEmpty || meetsConditions(record, event.record),
      !wantsErrorsOnly || record.event?.isError == true
    else { return false }
    if words.isEmpty || hasWord(writer.shownText(of: record)) { return true }
    record.showsWholeLine = true
    let isMatch =
      hasWord(event.record.text) || event.work != nil && hasWord(writer.shownText(of: record))
    record.showsWholeLine = isMatch
    return isMatch
  }

  private mutating func meetsConditions(_ record: ViewedRecord, _ parsed: Record) -> Bool {
    guard let event = record.event else { return false }
    let names = ["service": record.service, "replica": record.replica]
    var meetsAll = true
    for condition in conditions {
      let value = condition.value(in: event, parsed) ?? names[condition.name] ?? nil
      if value != nil { seenFields.insert(condition.name) }
      if value.map(condition.holds) == true {
        matchedFields.insert(condition.name)
      } else {
        meetsAll = false
      }
    }
    return meetsAll
  }

  private func hasWord(_ text: ByteText) -> Bool {
    words.contains { RecordChoice.contains(text, $0) }
  }
}

/// Passes on the matches of a sequence with their neighbours, as `grep --context` does.
package struct ContextWindow<Element> {
  private let count: Int
  private var before: [Element] = []
  /// How many neighbours of the last match are still to come.
  package private(set) var missing: Int = 0
  private var hasPassed = false
  private var hasGap = false

  package init(count: Int) { self.count = count }

  /// Passes on what is due with this element; nil stands for elements between two groups.
  package mutating func take(_ element: Element, isMatch: Bool, _ body: (Element?) -> Void) {
    if isMatch {
      if hasGap, hasPassed { body(nil) }
      for neighbour in before { body(neighbour) }
      body(element)
      before.removeAll(keepingCapacity: true)
      (missing, hasPassed, hasGap) = (count, true, false)
    } else if missing > 0 {
      missing -= 1
      body(element)
    } else if count > 0 {
      before.append(element)
      guard before.count > count else { return }
      before.removeFirst()
      hasGap = true
    }
  }
}
