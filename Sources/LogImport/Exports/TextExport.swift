import LogStream

/// Reads Grafana's text: milliseconds, the same time in words, and the line, with tabs between them.
struct TextExport {
  private(set) var entries: [ExportedEntry] = []

  /// Nil where no line has this form.
  init?(_ text: ByteText, most: Int = .max) {
    var (at, number) = (0, 0)
    while at < text.count, entries.count < most {
      let end = text.firstIndex(of: UInt8(ascii: "\n"), from: at) ?? text.count
      let line = text[at..<end]
      (at, number) = (end + 1, number + 1)
      guard let tab = line.firstIndex(of: UInt8(ascii: "\t")), (12...14).contains(tab),
        let time = InstantParser.epoch(line[0..<tab]),
        let words = InstantParser.dateTime(line, at: tab + 1),
        line.byte(words.end) == UInt8(ascii: "\t")
      else {
        // A line of an entry that has several, behind the labels that stand in front.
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
