import Diagnosis
package import Findings
package import ReportModel

/// Writes a report as one self-contained HTML file that is readable without scripts.
///
/// The file stays below 2 MB: long lists are truncated, with a count of the rest. A content
/// security policy forbids all requests.
package struct HTMLRenderer: Sendable {
  package init() {}

  /// The periods whose lines the page shows, in the order of the chart's links; they have no lines yet.
  package static func outages(of report: TriageReport) -> [OutageLines] {
    let background = Set(report.errors.entries.filter(\.isBackground).compactMap(\.id))
    return report.answer.story.incidents.map { event in
      var lines = OutageLines(
        title: "\(event.period)  \(event.headline)", first: event.first,
        last: event.kind == .past ? event.last ?? event.first : nil)
      lines.backgroundErrors = background
      return lines
    }
  }

  /// Returns the whole page; without `lines`, each outage only says where its lines are.
  package func render(
    _ report: TriageReport, lines: [OutageLines]? = nil, _ briefing: Briefing? = nil
  ) -> String {
    var page = ReportPage(report)
    page.isTicket = true
    var document = page.document
    let figure = HTMLLines(
      outages: (lines ?? Self.outages(of: report)).map(UnnamedLog(in: report).labelled))
    let position = document.sections.firstIndex { $0.anchor == "services" } ?? 0
    document.sections.insert(Section("Log lines", anchor: "lines", [.figure(figure)]), at: position)
    document.add(briefing)
    return document.html
  }
}

extension Document {
  private static let maxHTMLAnswers = 12

  /// The document as a page: the answers and the navigation, then the sections.
  var html: String {
    let first = answers.first ?? Section("", [])
    let heads = answers.prefix(Self.maxHTMLAnswers).enumerated().map { index, answer in
      let tag = index == 0 ? "h1" : "h2"
      return "<\(tag)>\(HTMLWriter.html(answer.subject))</\(tag)>\n"
        + HTMLWriter.html(answer.blocks)
    }
    let shown = sections.map { (section: $0, html: $0.html) }.filter { !$0.html.isEmpty }
    let links = shown.map {
      "<li>\(HTMLWriter.html(Inline($0.section.title, link: $0.section.anchor)))</li>"
    }
    let title = Wrapping.cut("\(first.title): \(first.subject.plain)", width: 130)
    return """
      <!DOCTYPE html>
      <html lang="en" xmlns="http://www.w3.org/1999/xhtml">
      <head>
      <meta charset="utf-8"/>
      <meta http-equiv="Content-Security-Policy" content="default-src 'none'; \
      style-src 'unsafe-inline'; script-src 'unsafe-inline'; base-uri 'none'; form-action 'none'"/>
      <meta name="viewport" content="width=device-width, initial-scale=1"/>
      <meta name="referrer" content="no-referrer"/>
      <title>\(HTMLText.escaped(title))</title>
      <style>\(String(decoding: PackageResources.page_css, as: UTF8.self))</style>
      </head>
      <body>
      <header>
      <p class="word \(first.style.rawValue)">\(HTMLText.escaped(first.title))</p>
      \(heads.joined())<nav aria-label="Sections"><ul>\(links.joined())</ul></nav>
      </header>
      <main>
      \(shown.map { $0.html }.joined())</main>
      <footer><p class="faint">\(HTMLText.escaped(footer))</p></footer>
      <script>//<![CDATA[
      \(String(decoding: PackageResources.page_js, as: UTF8.self))
      //]]></script>
      </body>
      </html>

      """
  }
}

extension Section {
  /// The section's markup; empty where it has nothing to show.
  fileprivate var html: String {
    let body = HTMLWriter.html(blocks)
    guard !body.isEmpty || !subject.isEmpty else { return "" }
    let words = Inline([Inline(title), rank == .folded ? "" : subject], separator: ": ")
    let heading = "<h2 id=\"\(anchor)\">\(HTMLWriter.html(words))</h2>"
    let content =
      rank == .folded
      ? "<details><summary>\(heading)</summary>\n\(HTMLWriter.html([.paragraph(subject)]))\(body)</details>"
      : "\(heading)\n\(body)"
    return "<section aria-labelledby=\"\(anchor)\">\n\(content)</section>\n"
  }
}
