import Docker
import EvidenceFiles
import Findings
import LogStream
package import Redaction

/// Reads the log of one service again, for the records around a time, a line or a text.
package struct ServiceLines {
  /// Where to look: at the last record that meets all conditions.
  package struct Place {
    /// The record is not later than this.
    package var time: TimeBound?
    /// The same to the nanosecond.
    package var end: Int64?
    /// The record does not begin below this line.
    package var line: Int?
    /// The file of that line, for a log of several.
    package var path: String?
    /// The record has this text, in any case.
    package var text: String?

    package init() {}
  }

  /// The redacted records at a place.
  package struct Excerpt {
    /// The records up to the place and including it.
    package var before = FoldedRecords(capacity: 60)
    package var after = FoldedRecords(capacity: 20)
    /// The records up to the place that have the text.
    package var matches = FoldedRecords(capacity: 20)
    /// The number of records in the whole log.
    package var total: Int = 0
  }

  private let sets: [LogSet]
  private let choice: LogChoice
  private let names: [String: String]

  /// The bytes of a record that are kept at its start, and as many at its end.
  private static let maxRecordBytes = 4096
  /// The bytes of a log in which secrets are looked for that other lines may repeat unlabelled.
  private static let maxLearnedBytes = 16 << 20

  package init(_ intake: EvidenceIntake) {
    let (evidence, folders) = EvidenceReader(intake).evidence()
    sets = LogSet.all(of: intake.files).sets
    let known = StackFacts.serviceNames(evidence.engine.inspections.values, evidence.project)
    let names = ContainerServices.joined(known, logs: sets.map(\.name))
    choice = LogChoice(sets.map(\.name), projects: folders) { names[$0] }
    self.names = names
  }

  /// The service that a name of a service or of a container means.
  package func service(named name: String) -> String {
    let plain = ContainerName.service(from: name)
    return choice.covered.contains(name) ? name : names[name] ?? names[plain] ?? plain
  }

  /// Reads the records at a place; with `folds`, each kind of record is listed once.
  package func excerpt(
    of service: String, at place: Place, folds: Bool = true, _ redactor: inout Redactor
  ) -> Excerpt {
    var excerpt = Excerpt()
    var (end, learned): (Int64?, Int) = (nil, 0)
    read(service) { record, _ in
      excerpt.total += 1
      end = record.time ?? end
      learned += record.text.count
      if learned <= Self.maxLearnedBytes { redactor.learn(record.text.withBytes { Array($0) }) }
    }
    let until = place.time?.time(end: Timestamp(nanoseconds: end ?? 0)).nanoseconds ?? .max
    let word = place.text.map { $0.utf8.map(RecordChoice.folded) }
    var anchor = 0
    readTexts(service) { number, record, path, text in
      // A time in whole seconds includes that second.
      guard (record.time ?? .min) / 1_000_000_000 <= until / 1_000_000_000,
        record.time ?? .min <= place.end ?? .max,
        record.line <= place.line ?? .max, path == place.path ?? path
      else { return }
      if let word {
        guard RecordChoice.contains(record.text, word) else { return }
        // A search must not tell what a hidden value is.
        let shown = redactor.redact(Array(text().utf8))
        guard shown.withUnsafeBytes({ RecordChoice.contains(ByteText($0), word) }) else { return }
        Self.add(text(), number, record, folds: folds, to: &excerpt.matches)
      }
      anchor = number
    }
    guard word == nil || anchor > 0 else { return excerpt }
    readTexts(service) { number, record, _, text in
      if number <= anchor {
        Self.add(text(), number, record, folds: folds, to: &excerpt.before)
      } else if !excerpt.after.isFull {
        Self.add(text(), number, record, folds: folds, to: &excerpt.after)
      }
    }
    excerpt.matches.redact { redactor.redact($0) }
    excerpt.before.redact { redactor.redact($0) }
    excerpt.after.redact { redactor.redact($0) }
    return excerpt
  }

  private static func add(
    _ text: String, _ number: Int, _ record: Record, folds: Bool, to records: inout FoldedRecords
  ) {
    let kind = folds ? FoldedRecords.kind(of: text) : UInt64(number)
    records.add(text, kind: kind, line: record.line, time: record.time)
  }

  /// Passes each record with its number from 1, its time or that of the one before, and its text.
  private func readTexts(
    _ service: String, _ body: (_ number: Int, Record, _ path: String, () -> String) -> Void
  ) {
    var (number, key, time): (Int, PrivateKeyLines, Int64?) = (0, PrivateKeyLines(), nil)
    read(service) { record, path in
      number += 1
      var record = record
      record.time = record.time ?? time
      time = record.time
      let text = record.text
      let hidden = key.isOpen || text.contains("-----BEGIN ") ? key.hiding(Self.kept(text)) : nil
      body(number, record, path) { hidden ?? Self.kept(text) }
    }
  }

  /// The text of a record, without the middle of a long one.
  private static func kept(_ text: ByteText) -> String {
    text.withBytes { bytes in
      guard bytes.count > 2 * maxRecordBytes else { return String(decoding: bytes, as: UTF8.self) }
      return SecretCut.text(bytes, keeping: 0..<maxRecordBytes) + " … "
        + SecretCut.text(bytes, keeping: (bytes.count - maxRecordBytes)..<bytes.count)
    }
  }

  /// Passes the records of a service from the logs that the analysis has read.
  private func read(_ service: String, _ body: (Record, _ path: String) -> Void) {
    let own = choice.singles.filter { $0.service == service }.map(\.log)
    for set in sets where (own.isEmpty ? choice.combined : own).contains(set.name) {
      let reader = LogReader(options: .init(container: set.isCombined ? nil : LogPart.unnamed))
      var isOwn: [String: Bool] = [:]
      for (index, file) in set.files.enumerated() {
        // The analysis has reported any read error.
        guard let source = try? file.tree.open(file.entry) else { continue }
        try? reader.read(from: source, isLast: index == set.files.count - 1) { record in
          if set.isCombined {
            guard let container = record.container else { return }
            let matches = isOwn[container] ?? (self.service(named: container) == service)
            isOwn[container] = matches
            guard matches else { return }
          }
          body(record, set.files[min(record.file, set.files.count - 1)].path)
        }
      }
    }
  }
}
