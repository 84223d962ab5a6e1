/// The user's filter on log lines, and how much it left out.
package struct SelectionSummary: Equatable, Sendable {
  package var since: Timestamp?
  package var until: Timestamp?
  /// The time up to which the logs show what happened: `until`, or their end if that is earlier.
  package var end: Timestamp?
  /// The requested services and search words; empty for any.
  package var services: [String]
  package var words: [String]
  /// Records that were analysed, and others of the same logs.
  package var records: Int
  package var otherRecords: Int
  /// Services whose logs were left out whole.
  package var otherServices: [String]

  package init(
    since: Timestamp? = nil, until: Timestamp? = nil, services: [String] = [],
    words: [String] = [], records: Int, otherRecords: Int, otherServices: [String] = []
  ) {
    self.since = since
    self.until = until
    self.services = services
    self.words = words
    self.records = records
    self.otherRecords = otherRecords
    self.otherServices = otherServices
  }

  /// `of api since 2026-11-23 01:00:30 UTC with "timeout"`.
  package var condition: String {
    var parts = services.isEmpty ? [] : ["of " + Phrase.list(services)]
    if let since { parts.append("since \(Phrase.zonedClock(since))") }
    if let until { parts.append("until \(Phrase.zonedClock(until))") }
    if !words.isEmpty {
      parts.append("with " + words.map { "\"\($0)\"" }.joined(separator: " or "))
    }
    return parts.joined(separator: " ")
  }

  /// Whether the filter may have dropped lines that show the end of a fault.
  private var mayHoldEnds: Bool { otherRecords > 0 && (until != nil || !words.isEmpty) }

  /// What was analysed and what was not, for all forms of the report.
  package var sentence: String {
    var others = otherRecords > 0 ? [Phrase.count(otherRecords, "other record")] : []
    if !otherServices.isEmpty {
      let names = otherServices.prefix(6)
      let more = otherServices.count - names.count
      others.append(
        "the logs of \(Phrase.list(names + (more > 0 ? ["\(more) more services"] : [])))")
    }
    let omitted = others.isEmpty ? "nothing" : Phrase.list(others)
    return "Only log lines \(condition) were analysed (\(Phrase.count(records, "record"))). "
      + "Left out: \(omitted)."
      + (mayHoldEnds ? " A fault may have ended in the omitted lines." : "")
  }
}
