import LogStream

/// Parses Grafana's text export: epoch milliseconds, a date and the line, separated by tabs.
struct TextExport {
  private(set) var entries: [ExportedEntry] = []

  /// Nil where no line has this form.
  init?(_ text: ByteText, maxEntries: Int) {
    for (number, line) in zip(1..., text.lines) {
      guard entries.count < maxEntries else { break }
      guard let tab = line.firstIndex(of: UInt8(ascii: "\t")), (12...14).contains(tab),
        let time = InstantParser.epoch(line[0..<tab]),
        let date = InstantParser.dateTime(line, at: tab + 1),
        line.byte(date.end) == UInt8(ascii: "\t")
      else {
        // A continuation line; the labels before the first entry are skipped.
        if let last = entries.indices.last {
          entries[last].text += [UInt8(ascii: "\n")] + line.array
        }
        continue
      }
      let rest = line.dropping(date.end + 1).array
      entries.append(ExportedEntry(time: time, text: rest, line: number))
    }
    if entries.isEmpty { return nil }
  }
}
