import EvidenceFiles
import Findings
import Intake
import LogStream
import Redaction
import ReportModel
import Viewing

extension BundleReading {
  /// The newest outages get lines; with these bounds they take about 600 KB at most.
  private static let maxOutagesWithLines = 8
  private static let maxBytesOfOutage = 70_000
  /// The bytes of a record's start, and of its end.
  private static let keptRecordBytes = 1200

  /// Reads the logs again for the lines around each outage, in the order of time.
  func addingLines(to outages: [OutageLines], redactedBy redact: (String) -> String)
    -> [OutageLines]
  {
    var outages = outages
    let chosen = Array(outages.indices.suffix(Self.maxOutagesWithLines))
    guard !chosen.isEmpty else { return [] }
    var samples = chosen.map {
      PeriodSample(from: outages[$0].first?.nanoseconds, to: outages[$0].last?.nanoseconds)
    }
    var keys = PrivateKeys()
    for var record in LogView(rereadableIntake).records(of: { _ in true }) {
      keys.hide(in: &record)
      for index in samples.indices { samples[index].take(record) }
      if samples.allSatisfy(\.isComplete) { break }
    }
    let writer = RecordWriter(.columns)
    for (index, sample) in zip(chosen, samples) {
      var room = Self.maxBytesOfOutage
      let records = sample.records
      outages[index].leftOut = sample.leftOut
      outages[index].rows = records.enumerated().map { number, record in
        var record = record
        // Each record may take a few times its share, and the last ones are not lost for the first.
        let allowed = min(Self.keptRecordBytes, max(100, 2 * room / (records.count - number)))
        record.text = Array(redact(record.shortText(allowed)).utf8)
        room -= record.text.count
        let severity: Severity? =
          record.gravity.flatMap { $0 >= .error ? .error : $0 == .warning ? .warning : nil }
        return OutageLines.Row(
          time: record.time.map(Timestamp.init(nanoseconds:)), service: record.service,
          severity: severity, text: (record.isEvent ? "*** " : "") + writer.message(of: record))
      }
    }
    return outages
  }

  /// Of a pipe, only the last lines can be read again.
  private var rereadableIntake: EvidenceIntake {
    guard let pipedTail else { return intake }
    return EvidenceIntake([.path("-")], input: EvidenceTree(standardInput: pipedTail))
  }
}
