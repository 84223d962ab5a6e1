/// Some records of a log in which each kind occurs once, at the place of its last occurrence.
///
/// So the end of a crash loop reads as its last run.
package struct FoldedRecords {
  package struct Entry: Equatable {
    /// The last record of its kind.
    package var line: Int
    package var time: Int64?
    package var text: String
    package var count: Int = 1
    /// The time of the first one.
    package var firstTime: Int64?
    package var kind: UInt64
  }

  package private(set) var entries: [Entry] = []
  /// The number of records that were added, including those that were dropped since.
  package private(set) var total: Int = 0
  private let capacity: Int

  init(capacity: Int) { self.capacity = capacity }

  var isFull: Bool { entries.count >= capacity }

  /// Adds a record; beyond the capacity, the kind that has been absent longest is dropped.
  package mutating func add(_ text: String, kind: UInt64, line: Int, time: Int64?) {
    total += 1
    var entry = Entry(line: line, time: time, text: text, firstTime: time, kind: kind)
    if let index = entries.lastIndex(where: { $0.kind == kind }) {
      let earlier = entries.remove(at: index)
      (entry.count, entry.firstTime) = (earlier.count + 1, earlier.firstTime)
    }
    entries.append(entry)
    if entries.count > capacity { entries.removeFirst() }
  }

  package mutating func redact(by redact: (String) -> String) {
    for index in entries.indices { entries[index].text = redact(entries[index].text) }
  }
}
