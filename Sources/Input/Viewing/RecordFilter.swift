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
  private var window: ContextWindow<ViewedRecord>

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

  /// Passes on the records that are due with this one; nil stands for neighbours that are left out.
  mutating func take(
    _ record: ViewedRecord, _ interpreter: TextInterpreter,
    _ writer: RecordWriter, _ body: (ViewedRecord?) -> Void
  ) {
    // As in the analysis, a log without times is shown whole.
    if let time = record.time, period?.contains(time) != true { return }
    var record = record
    var (isMatch, isWordWritten) = (!record.isRemark || conditions.isEmpty, false)
    if writer.form != .raw || wantsErrorsOnly || !conditions.isEmpty || !words.isEmpty {
      let names = conditions.isEmpty ? [:] : ["service": record.service, "replica": record.replica]
      interpreter.readsErrors = writer.form == .json || conditions.contains(where: \.isAboutError)
      record.interpret(by: interpreter) { event, parsed in
        isWordWritten = hasWord(parsed.text)
        for condition in conditions {
          let value = condition.value(in: event, parsed) ?? names[condition.name] ?? nil
          if value != nil { seenFields.insert(condition.name) }
          if value.map(condition.holds) == true {
            matchedFields.insert(condition.name)
          } else {
            isMatch = false
          }
        }
      }
    }
    if wantsErrorsOnly, record.event?.isError != true { isMatch = false }
    if isMatch, !words.isEmpty, !hasWord(writer.shownText(of: record)) {
      record.showsWholeLine = true
      isMatch =
        isWordWritten
        || record.event?.work != nil && hasWord(writer.shownText(of: record))
      record.showsWholeLine = isMatch
    }
    window.take(record, isMatch: isMatch, body)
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
