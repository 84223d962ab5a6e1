import Analysis
import Basics
import Diagnosis
import Findings
import Intake
import JSON
import Viewing

extension MCPTool {
  static let logLines = MCPTool("log_lines") { call in
    var place = ServiceLines.Place()
    (place.text, place.line) = (call["text"], call.arguments["line"]?.integer)
    place.time = call["time"].flatMap { text in TimeBound(text) }
    guard place.time != nil || call["time"] == nil else {
      throw ToolCall.Failure("`time` must be like 14:30:05, 2026-01-02T14:30:05Z or 10m")
    }
    return try ToolTarget(call["target"], call).read { reading in
      let lines = ServiceLines(reading.bundle.intake, reading.bundle.index)
      let known = reading.bundle.outcome.logs.map(\.service)
      let named = call["service"].map { known.contains($0) ? $0 : lines.logs.service(named: $0) }
      guard let service = named ?? (known.count == 1 ? known[0] : nil), known.contains(service)
      else {
        throw ToolCall.Failure(
          known.isEmpty
            ? "the target has no log" : "`service` must be one with a log: \(known.listed(max: 40))"
        )
      }
      if place.text == nil, place.line == nil, place.time == nil {
        place.end = reading.bundle.endOfFailedRun(of: service)
      }
      let folds = call.arguments["fold"]?.bool ?? true
      let excerpt = lines.excerpt(of: service, at: place, folds: folds, &reading.redactor)
      return answer(excerpt, of: service, isSearch: place.text != nil)
    }
  }

  private static func answer(_ excerpt: ServiceLines.Excerpt, of service: String, isSearch: Bool)
    -> ToolAnswer
  {
    let matches = excerpt.matches
    var answer = ToolAnswer(sections: [
      .init(
        title: "Records with the text", items: matches.total > 1 ? matches.items : [], keeps: .last,
        more: "call again with a smaller `line`"),
      .init(
        title: "The log of \(service)" + (isSearch ? " up to the last match" : ""),
        items: excerpt.before.items, keeps: .last, more: "call again with a smaller `line`"),
      .init(
        title: "After that", items: excerpt.after.items, more: "call again with a larger `line`"),
    ])
    let found = isSearch ? ", \(matches.total) with the text" : ""
    answer.notes = [
      "The log has \(excerpt.total.counting("record"))\(found). Shown as \(FoldedRecords.legend). "
        + "For other parts use `line`, `time` or `text`; `fold: false` lists every record."
    ]
    if excerpt.before.entries.last.map({ $0.time == nil }) == true {
      answer.notes.append("These records have no times, so `time` has no effect.")
    }
    return answer
  }
}

extension FoldedRecords {
  static let legend =
    "line number, UTC time, text; a repeated record is shown at its last occurrence"

  /// The records as they are shown; the date is written where it changes, and with the last one.
  var items: [String] {
    func parts(_ time: Int64) -> (day: Substring, clock: Substring) {
      let text = Timestamp(nanoseconds: time).description
      return (text.prefix(10), text.dropFirst(11).prefix(8))
    }
    return entries.indices.map { index in
      let entry = entries[index]
      let time = entry.time.map(parts)
      let next = entries.dropFirst(index + 1).first?.time.map(parts)
      let stamp = time.map { $0.day == next?.day ? " \($0.clock)" : " \($0.day)T\($0.clock)Z" }
      let since = entry.firstTime.map(parts).map {
        $0.day == time?.day ? " since \($0.clock)" : " since \($0.day)"
      }
      let repeats = entry.count > 1 ? " (\(entry.count) alike\(since ?? ""))" : ""
      return "\(entry.line)\(stamp ?? "")\(repeats) | " + entry.text.replacing("\n", with: "\n  | ")
    }
  }
}
