import LogStream

/// Parses Grafana's text export: epoch milliseconds, a date and the line, separated by tabs.
struct TextExport {
  private(set) var entries: [ExportedEntry] = []

  /// Nil where no line has this form.
  init?(_ text: ByteText, maxEntries: Int = .max) {
    var (at, number) = (0, 0)
    while at < text.count, entries.count < maxEntries {
      let end = text.firstIndex(of: UInt8(ascii: "\n"), from: at) ?? text.count
      let line = text[at..<end]
      (at, number) = (end + 1, number + 1)
      guard let tab = line.firstIndex(of: UInt8(ascii: "\t")), (12...14).contains(tab),
        let time = InstantParser.epoch(line[0..<tab]),
        let words = InstantParser.dateTime(line, at: tab + 1),
        line.byte(words.end) == UInt8(ascii: "\t")
      else {
        // A continuation line; the labels before the first entry are skipped.
        if !entries.isEmpty {
          entries[entries.count - 1].text.append(UInt8(ascii: "\n"))
          line.withBytes { entries[entries.count - 1].text.append(contentsOf: $0) }
        }
        continue
      }
      let rest = line.dropping(words.end + 1).withBytes { Array($0) }
      entries.append(ExportedEntry(time: time, text: rest, line: number))
    }
    if entries.isEmpty { return nil }
  }
}
