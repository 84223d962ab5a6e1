import ReportModel
import Diagnosis
import Findings

extension HTMLPage {
  /// The short answer of the terminal report, with a link instead of the steps.
  var header: String {
    let cssClass =
      answer.verdict == .faulty ? "bad" : answer.verdict == .healthy ? "good" : "caution"
    let links = sections.filter { !$0.body.isEmpty }
      .map { "<li><a href=\"#\($0.anchor)\">\(HTMLText.escaped($0.title))</a></li>" }
    let caveats = answer.caveats.map {
      "<p class=\"card caution\"><strong class=\"word caution\">Note:</strong> "
        + "\(HTMLText.prose($0))</p>\n"
    }
    let faults = answer.faults.prefix(12).enumerated().map { index, fault in
      (index == 0 ? "" : "<h2>\(HTMLText.prose(fault.headline))</h2>\n") + evidence(of: fault)
    }
    return """
      <header>
      <p class="word \(cssClass)">\(answer.verdictWord)</p>
      <h1>\(HTMLText.prose(answer.headline))</h1>
      \(caveats.joined())\(faults.joined())<nav aria-label="Sections"><ul>\(links.joined())</ul></nav>
      </header>
      """
  }

  private func evidence(of fault: Fault) -> String {
    func locationLine(_ location: String) -> String {
      "<p class=\"place\">\(HTMLText.code(location))</p>"
    }
    var html = fault.quotes.map {
      locationLine($0.citation) + quote($0.evidence, $0.text(width: 240)) + "\n"
    }.joined()
    for excerpt in fault.excerpts {
      let rows = excerpt.rows(width: 80).map { row in
        let text = HTMLText.escaped(row.text)
        return row.gutter + " " + (row.isMark ? "<span class=\"word bad\">\(text)</span>" : text)
      }
      html += locationLine(excerpt.location) + "<pre>\(rows.joined(separator: "\n"))</pre>\n"
    }
    html += list(fault.facts.map(HTMLText.prose))
    for change in fault.changes {
      let rows = change.rows.map { HTMLText.escaped($0.text) }.joined(separator: "\n")
      html += "<p>Changed: \(HTMLText.prose(change.sentence))</p>\n"
      html += rows.isEmpty ? "" : "<pre>\(rows)</pre>\n"
    }
    guard let remedy = fault.remedy else { return html }
    let title = HTMLText.escaped(Wrapping.cut(remedy.title, width: 200))
    let warning = remedy.danger?.isEmpty == false ? " (read the danger first)" : ""
    return html
      + "<p><strong class=\"word good\">Fix:</strong> <a href=\"#fix\">\(title)</a>\(warning)</p>\n"
  }

  /// The drawing of the dependencies, and each service's state.
  var services: String {
    guard let states = assessment.serviceTable else { return "" }
    let rows = states.rows.map { row in
      row.enumerated().map { column, cell in
        guard column == 1, let state = ServiceStatus.State(rawValue: cell) else {
          return HTMLText.escaped(cell)
        }
        return "<span class=\"word state \(state.cssClass)\">\(cell)</span>"
      }
    }
    return HTMLServiceMap(services: assessment.services, incidents: assessment.incidents).html
      + table(states.columns, rows)
  }
}
