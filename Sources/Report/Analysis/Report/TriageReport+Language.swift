import EvidenceFiles
import Findings
import Intake
import LogImport
import LogStream
import ReportModel
import Viewing

extension TriageReport {
  /// Quotes lines as they were written, where the rules have read a log in translation.
  mutating func restoreLanguage(of files: [EvidenceFile]) {
    for file in files
    where file.entry.isTranslated && file.entry.isRereadable {
      var wanted: Set<Int> = []
      changeQuotes { quote in
        if quote.source == file.path, let line = quote.line { wanted.insert(line) }
      }
      var originals: [String: String] = [:]
      func take(_ record: Record) {
        guard wanted.remove(record.line) != nil else { return }
        let english = String(decoding: SavedForm.english(record.text), as: UTF8.self)
        originals[english] = Evidence(source: "", text: record.text.string).text
        for (index, entry) in errors.entries.enumerated()
        where entry.sample.line == record.line && entry.sample.source == file.path
          && entry.id != nil && english != record.text.string
        {
          let written = Evidence(source: "", text: record.message.string).text
          errors.entries[index].error = LoggedError(message: written)
        }
      }
      let cursor = LogCursor([file], keepsLinesApart: true)
      while !wanted.isEmpty, cursor.advance(take) {}
      changeQuotes { quote in
        if quote.source == file.path { quote.text = originals[quote.text] ?? quote.text }
      }
    }
  }

  mutating func changeQuotes(_ change: (inout Evidence) -> Void) {
    for index in decisive.indices { change(&decisive[index].evidence) }
    for index in errors.entries.indices { change(&errors.entries[index].sample) }
    for index in unexplained.indices { change(&unexplained[index].sample) }
    for index in findings.indices {
      for sample in findings[index].samples.indices { change(&findings[index].samples[sample]) }
    }
  }
}
