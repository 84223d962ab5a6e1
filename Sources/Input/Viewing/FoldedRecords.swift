import Basics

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

  /// The same for texts that differ only in words with a digit, such as times and ids.
  ///
  /// A number from 400 to 599 counts, since a failed request is not like one that succeeded.
  package static func kind(of text: String) -> UInt64 {
    var hash = FNV.offsetBasis
    for word in text.utf8.split(whereSeparator: { " \t\n\",=:".utf8.contains($0) }) {
      let isStatus =
        word.count == 3 && word.allSatisfy(\.isDigit) && "45".utf8.contains(word.first ?? 0)
      for part in word.split(separator: UInt8(ascii: "/"))
      where isStatus || !part.contains(where: \.isDigit) {
        hash = FNV.combine(hash, FNV.hash(part))
      }
    }
    return hash
  }
}
