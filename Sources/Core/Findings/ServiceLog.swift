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
}
