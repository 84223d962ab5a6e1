/// One input file with its statistics.
package struct InputSummary: Equatable, Sendable {
  /// A byte range of an input that was skipped or damaged.
  package struct Region: Equatable, Sendable {
    /// 0-based byte offset.
    package var offset: Int
    package var bytes: Int
    package var why: String

    package init(offset: Int, bytes: Int, why: String) {
      self.offset = offset
      self.bytes = bytes
      self.why = why
    }
  }

  /// Relative to what the user named.
  package var path: String
  /// Its kind, such as `docker-logs-timestamps`, `json-file`, `compose-file` or `inspect`.
  package var format: String
  package var bytes: Int
  package var lines: Int
  package var records: Int
  package var skipped: [Region] = []
  package var damaged: [Region]
  package var used: Bool
  /// Why it was not used, or what else is worth knowing about it.
  package var note: String?

  package init(
    path: String, format: String, bytes: Int, lines: Int = 0, records: Int = 0,
    damaged: [Region] = [], used: Bool = true, note: String? = nil
  ) {
    self.path = path
    self.format = format
    self.bytes = bytes
    self.lines = lines
    self.records = records
    self.damaged = damaged
    self.used = used
    self.note = note
  }
}
