import Diagnosis
import Findings
package import ReportModel

/// Writes a report as one self-contained HTML file that is readable without scripts.
///
/// The file stays below 2 MB: long lists are truncated, with a count of the rest. A content
/// security policy forbids all requests.
package struct HTMLRenderer: Sendable {
  package init() {}

  /// Returns the whole page.
  package func render(_ report: TriageReport) -> String {
    let page = HTMLPage(report: report)
    let word = page.answer.verdictWord
    return """
      <!DOCTYPE html>
      <html lang="en" xmlns="http://www.w3.org/1999/xhtml">
      <head>
      <meta charset="utf-8"/>
      <meta http-equiv="Content-Security-Policy" content="default-src 'none'; \
      style-src 'unsafe-inline'; script-src 'unsafe-inline'; base-uri 'none'; form-action 'none'"/>
      <meta name="viewport" content="width=device-width, initial-scale=1"/>
      <meta name="referrer" content="no-referrer"/>
      <title>\(word): \(HTMLText.escaped(Wrapping.cut(page.answer.headline, width: 120)))</title>
      <style>\(HTMLStyle.sheet)</style>
      </head>
      <body>
      \(page.header)
      <main>
      \(page.sections.map(\.html).filter { !$0.isEmpty }.joined(separator: "\n"))
      </main>
      \(page.footer)
      <script>//<![CDATA[
      \(HTMLStyle.script)
      //]]></script>
      </body>
      </html>

      """
  }
}

/// The parts of one page.
struct HTMLPage: ReportLayout {
  /// One section, linked from the navigation.
  struct Section {
    var anchor: String
    var title: String
    var body: String
    /// Whether only the title shows until the reader opens it.
    var isFolded = true

    /// The section's markup; empty where it has no content.
    var html: String {
      guard !body.isEmpty else { return "" }
      let heading = "<h2 id=\"\(anchor)\">\(HTMLText.escaped(title))</h2>"
      let content =
        isFolded
        ? "<details><summary>\(heading)</summary>\n\(body)\n</details>" : "\(heading)\n\(body)"
      return "<section aria-labelledby=\"\(anchor)\">\n\(content)\n</section>"
    }
  }

  let report: TriageReport
  let answer: Answer
  /// The cited findings first, then by descending severity.
  let groups: [FindingGroup]
  let byID: [String: FindingGroup]
  /// The anchors of the listed findings, by id.
  let anchors: [String: String]
  static let maxFindings = 600
  /// The bytes after which no further finding is written in full.
  static let maxFindingsBytes = 1_200_000
  static let maxRows = 400
  /// The maximum number of samples shown per finding.
  static let maxSamples = 9

  init(report: TriageReport) {
    answer = Answer(report)
    let report = report.withLiveSources
    self.report = report
    let cited = report.citedFindings
    let sorted = report.groups.enumerated().sorted {
      ($1.element.severity, $0.offset) < ($0.element.severity, $1.offset)
    }.map(\.element)
    groups = sorted.filter { cited.contains($0.id) } + sorted.filter { !cited.contains($0.id) }
    byID = groups.byID
    var anchors: [String: String] = [:]
    var taken: Set<String> = []
    for (index, group) in groups.prefix(Self.maxFindings).enumerated() {
      let plain = "finding-" + HTMLText.anchor(group.id)
      let anchor = taken.insert(plain).inserted ? plain : "\(plain)-\(index)"
      anchors[group.id] = anchor
    }
    self.anchors = anchors
  }

  var sections: [Section] {
    let cluster = report.cluster.map { HTMLClusterMap($0).html } ?? ""
    return [
      Section(anchor: "services", title: "Services", body: services, isFolded: false),
      Section(anchor: "cluster", title: "Cluster", body: cluster, isFolded: false),
      Section(anchor: "effects", title: "Effects", body: effects, isFolded: false),
      Section(anchor: "fix", title: "Fix", body: remedies, isFolded: false),
      Section(anchor: "check", title: "Next check", body: nextCheck, isFolded: false),
      Section(anchor: "risks", title: "Risks", body: risks, isFolded: false),
      Section(anchor: "causes", title: "Causes and evidence", body: causes),
      Section(anchor: "ruled-out", title: "Ruled out", body: ruledOut),
      Section(anchor: "recovered", title: "Past faults", body: recovered),
      Section(anchor: "troubles", title: "Errors over time", body: troubles),
      Section(anchor: "timeline", title: "Timeline", body: timeline),
      Section(anchor: "novelty", title: "New since the baseline", body: novelty),
      Section(anchor: "unexplained", title: "Not explained", body: unexplained),
      Section(anchor: "findings", title: "All findings", body: findings),
      Section(anchor: "looked-at", title: "Inputs", body: lookedAt),
    ]
  }

  /// A quoted log line, with its context lines if requested.
  func quote(_ evidence: Evidence, _ text: String) -> String {
    let lines = QuotedLines.block(evidence, text).map { line in
      let line = HTMLText.escaped(line)
      return evidence.around != nil && line.hasPrefix("&gt; ") ? "<strong>\(line)</strong>" : line
    }
    return "<pre class=\"line\">\(lines.joined(separator: "\n"))</pre>"
  }

  var footer: String {
    let line = "\(report.redactionPhrase). \(report.provenance)"
    return "<footer><p class=\"muted\">\(HTMLText.escaped(line))</p></footer>"
  }

  /// A link to a finding, or its title where it is not listed.
  func link(_ group: FindingGroup) -> String {
    let title = HTMLText.escaped(Wrapping.cut(group.title, width: 300))
    guard let anchor = anchors[group.id] else { return title }
    return "<a href=\"#\(anchor)\">\(title)</a>"
  }

  /// The evidence locations of a finding, linked to its samples.
  func locations(_ group: FindingGroup) -> String {
    EvidenceLocations.abbreviated(group.samples).enumerated().map { index, location in
      let code = HTMLText.code(location)
      guard let anchor = anchors[group.id],
        let sampleIndex = EvidenceLocations.sample(at: index, group.samples),
        sampleIndex < Self.maxSamples
      else { return code }
      return "<a href=\"#\(anchor)-\(sampleIndex)\">\(code)</a>"
    }.joined(separator: " ")
  }

  /// A table with a header row; rows beyond `maxRows` are only counted.
  func table(_ columns: [String], _ rows: [[String]]) -> String {
    guard !columns.isEmpty else { return "" }
    let head = columns.map { "<th scope=\"col\">\($0)</th>" }.joined()
    let body = rows.prefix(Self.maxRows).map { row in
      "<tr>" + row.padded(to: columns.count).map { "<td>\($0)</td>" }.joined() + "</tr>"
    }
    let more = HTMLText.more(rows.count - Self.maxRows)
    return "<div class=\"scroll\"><table><thead><tr>\(head)</tr></thead><tbody>"
      + body.joined(separator: "\n") + "</tbody></table></div>\(more)"
  }
}
