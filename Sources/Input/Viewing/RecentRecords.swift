import Interpretation
package import Redaction
package import Rules

/// The last records of one service, which a watch shows around a finding.
package struct RecentRecords {
  private var kept: [ViewedRecord] = []
  private var byteCount = 0
  private var keys = PrivateKeys()

  /// The bytes that are kept; twice as many gather before the oldest go.
  private static let keptBytes = 32 << 10

  package init() {}

  package var records: [ViewedRecord] { kept.namingReplicas() }

  package mutating func add(_ record: ViewedRecord) {
    var record = record
    keys.hide(in: &record)
    kept.append(record)
    byteCount += record.byteCount
    guard byteCount > 2 * Self.keptBytes else { return }
    var dropped = 0
    while byteCount > Self.keptBytes, dropped < kept.count - 1 {
      byteCount -= kept[dropped].byteCount
      dropped += 1
    }
    kept.removeFirst(dropped)
  }

  /// The lines as `view` shows them, the oldest first.
  package func lines(_ rules: RuleIndex, _ redactor: inout Redactor?) -> [String] {
    let writer = RecordWriter(.columns)
    let interpreter = TextInterpreter(rules)
    for var record in records {
      record.text = redactor?.redact(record.text) ?? record.text
      record.interpret(by: interpreter)
      writer.write(record)
    }
    return writer.takeBytes().split(separator: 0x0A).map { String(decoding: $0, as: UTF8.self) }
  }
}
