import Diagnosis
import Findings
import ReportModel

extension HTMLPage {
  var novelty: String {
    guard let novelty = report.novelty else { return "" }
    let phrases = NoveltyText(novelty)
    let rows = novelty.new.prefix(Self.maxRows).map { line in
      [
        line.severity.rawValue, Phrase.number(line.count),
        HTMLText.code(phrases.text(line, width: 400)),
        HTMLText.escaped(line.services.joined(separator: ", ")),
        HTMLText.code(line.sample.location),
      ]
    }
    let others = phrases.others(maxCount: 20).map { "<li>\(HTMLText.escaped($0))</li>" }.joined()
    return "<p>\(HTMLText.escaped(phrases.summary))</p>"
      + (rows.isEmpty ? "" : table(["severity", "times", "message", "services", "where"], rows))
      + (others.isEmpty ? "" : "<ul>\(others)</ul>")
  }

  var unexplained: String {
    let items = report.stillUnexplained
    guard !items.isEmpty else { return "" }
    return table(
      ["severity", "times", "message", "where"],
      items.prefix(Self.maxRows).map { item in
        [
          item.severity.rawValue, Phrase.number(item.count),
          item.sample.around == nil
            ? HTMLText.code(item.example) : quote(item.sample, item.example),
          HTMLText.code(item.sample.location),
        ]
      })
  }

  /// All findings, each with an anchor that the evidence links to.
  var findings: String {
    guard !groups.isEmpty else { return "" }
    var html = """
      <div class="searching" role="search" hidden="hidden"><label for="search">Search</label> \
      <input id="search" type="search" autocomplete="off"/> \
      <span id="found" role="status"></span></div>

      """
    for group in groups.prefix(Self.maxFindings) {
      html += finding(group, isFull: html.utf8.count < Self.maxFindingsBytes)
    }
    return html + HTMLText.more(groups.count - Self.maxFindings)
  }

  private func finding(_ group: FindingGroup, isFull: Bool) -> String {
    let cssClass =
      group.severity == .error ? "bad" : group.severity == .warning ? "caution" : "muted"
    let anchor = anchors[group.id] ?? ""
    let times = group.kind == .log ? ["\(Phrase.number(group.count))x"] : []
    let about = [Phrase.names(group.subjects)].filter { !$0.isEmpty } + times
    var html = "<article class=\"finding\" id=\"\(anchor)\"><details><summary>"
    html += "<span class=\"word \(cssClass)\">\(group.severity.rawValue)</span> "
    html += "\(HTMLText.escaped(Wrapping.cut(group.title, width: 300))) "
    html +=
      "<span class=\"muted\">\(HTMLText.escaped(about.joined(separator: ", ")))</span>"
    html += "</summary>\n"
    if isFull { html += body(group) }
    return html + "</details></article>\n"
  }

  private func body(_ group: FindingGroup) -> String {
    var html = group.proves.isEmpty ? "" : "<p>\(HTMLText.prose(group.proves))</p>\n"
    var facts = "\(HTMLText.code(group.id)) (\(group.kind.rawValue))"
    if let period = Phrase.period(group.first, group.last) { facts += ", \(period)" }
    html += "<p class=\"muted\">\(facts)</p>\n"
    let values = group.values.sorted { $0.key < $1.key }.filter { !$0.value.isEmpty }.prefix(24)
    html += list(
      values.map { name, list in
        HTMLText.escaped(name) + ": " + HTMLText.code(list.prefix(16).joined(separator: ", "))
      })
    let anchor = anchors[group.id] ?? ""
    for (index, sample) in group.samples.prefix(Self.maxSamples).enumerated() {
      html += "<div class=\"sample\" id=\"\(anchor)-\(index)\">"
      html += "<p>\(HTMLText.code(sample.location))</p>"
      if !sample.text.isEmpty { html += quote(sample, sample.text) }
      html += "</div>\n"
    }
    return html
  }

  var lookedAt: String {
    var html = ""
    if !report.topology.isEmpty {
      html +=
        "<h3>Services</h3>\n"
        + table(
          ["service", "container", "node", "endpoint", "known from"],
          report.topology.map { service in
            [
              service.service, service.container ?? "", service.node ?? "", service.endpoint ?? "",
              service.knownBy.joined(separator: ", "),
            ].map(HTMLText.escaped)
          })
    }
    if !report.coverage.isEmpty {
      html +=
        "<h3>Coverage</h3>\n"
        + table(
          ["what", "state", "why"],
          report.coverage.map {
            [HTMLText.escaped($0.what), $0.state.name, HTMLText.escaped($0.state.reason ?? "")]
          })
    }
    if !report.inputs.isEmpty {
      html +=
        "<h3>Inputs</h3>\n"
        + table(
          ["path", "format", "bytes", "lines", "used", "note"], report.inputs.map(row))
    }
    return html
  }

  private func row(_ input: TriageReport.Input) -> [String] {
    let damage = (input.damaged + input.skipped).prefix(3)
      .map { "\(Phrase.number($0.bytes)) bytes at \(Phrase.number($0.offset)): \($0.why)" }
    let note = ([input.note].compactMap { $0 } + damage).joined(separator: "; ")
    return [
      HTMLText.code(input.path), HTMLText.escaped(input.format),
      Phrase.number(input.bytes), Phrase.number(input.lines), input.used ? "yes" : "no",
      HTMLText.escaped(note),
    ]
  }
}
