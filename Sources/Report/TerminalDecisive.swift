import Findings

extension TerminalSheet {
  /// What broken services say themselves, with the place of each line.
  func decisiveLines(on page: inout TerminalPage) {
    let lines = report.decisive
    guard let first = lines.first else { return }
    let most = isVerbose ? Int.max : 3
    for line in lines.prefix(most) {
      let isFirst = line == first
      let follows = line.follows.map { ", follows from \($0)" } ?? ""
      page.labelled(
        isFirst ? "SAYS" : "    ", .strong, "\(line.service), \(line.evidence.location)\(follows)",
        hang: 6)
      // The first stands whole; of the others so much that they are known again.
      let text =
        isFirst || isVerbose
        ? line.evidence.text : Self.cut(line.evidence.text, width: 2 * page.columns - 16)
      quote(text, line.evidence, indent: 6, tone: .plain, on: &page)
      if isFirst || isVerbose {
        for other in line.also { alsoSaid(other, by: line, on: &page) }
        for sentence in line.context { page.prose(sentence, indent: 6, hang: 8) }
      }
    }
    if lines.count > most { page.prose("and \(lines.count - most) more services", indent: 6) }
    page.blank()
  }

  /// Another line that may be the reason, in two lines of the screen at most.
  private func alsoSaid(_ other: Evidence, by line: DecisiveLine, on page: inout TerminalPage) {
    let place = other.source == line.evidence.source ? other.line.map { "line \($0)" } : nil
    let text =
      isVerbose ? other.text : Self.cut(other.text, width: 2 * page.columns - 40)
    page.prose("or \(place ?? other.location): \(text)", indent: 6, hang: 8)
  }

  /// A JSON record is cut from its error or message on: fields such as the build's may fill the front.
  private static func cut(_ text: String, width: Int) -> String {
    guard text.count > width, text.hasPrefix("{"),
      let start = [#""error":""#, #""msg":""#, #""message":""#]
        .compactMap({ text.firstRange(of: $0)?.lowerBound }).min(),
      text[..<start].count > width / 2
    else { return Wrapping.cut(text, width: width) }
    return Wrapping.cut("…" + text[start...], width: width)
  }
}
