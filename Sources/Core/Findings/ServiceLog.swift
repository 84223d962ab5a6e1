/// The size, time span and level counts of one service's logs.
package struct ServiceLog: Equatable, Sendable, Codable {
  package var service: String
  /// The inputs that held its log.
  package var sources: [String] = []
  package var lines: Int = 0
  package var records: Int
  package var first: Timestamp?
  package var last: Timestamp?
  /// The versions that its lines state, in order of first sight (Weaviate's `build_wv_version`).
  package var versions: [String] = []
  /// Records per level name (`debug`, `info`, `warning`, `error`, `fatal`); unknown ones left out.
  package var levels: [String: Int]
  package init(
    service: String, records: Int = 0,
    first: Timestamp? = nil, last: Timestamp? = nil,
    levels: [String: Int] = [:]
  ) {
    self.service = service
    self.records = records
    self.first = first
    self.last = last
    self.levels = levels
  }

  mutating func addRecord(source: String, time: Timestamp?) {
    records += 1
    if sources.last != source, !sources.contains(source) { sources.append(source) }
    if let time { (first, last) = (min(first ?? time, time), max(last ?? time, time)) }
  }

  /// Adds a later part of the same log, or another log of the service.
  package mutating func append(_ next: ServiceLog) {
    for source in next.sources where !sources.contains(source) { sources.append(source) }
    records += next.records
    levels.merge(next.levels, uniquingKeysWith: +)
    first = [first, next.first].compactMap { $0 }.min()
    last = [last, next.last].compactMap { $0 }.max()
  }
}
