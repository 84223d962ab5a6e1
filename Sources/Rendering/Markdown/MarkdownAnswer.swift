import ReportModel
import Diagnosis
import Findings

extension MarkdownDocument {
  /// Code blocks do not wrap, and a ticket shows about this many cells.
  private static let codeWidth = 84
  private static let maxFaults = 8

  /// The verdict, and for each fault its evidence: what the terminal report shows above the fix.
  var opening: [MarkdownSection] {
    let id = answer.faults.first?.cause?.id
    let caveats = (answer.caveats + report.diffNotes).prefix(6).map {
      "\n> **Note:** \(MarkdownText.prose(Wrapping.cut($0, width: 600)))\n"
    }
    var sections = [
      MarkdownSection(
        .verdict, heading(answer.headline, id: id, width: 600) + caveats.joined(),
        heading(answer.headline, id: id, width: 100) + caveats.prefix(1).joined())
    ]
    for (index, fault) in answer.faults.prefix(Self.maxFaults).enumerated() {
      let head = index == 0 ? "" : heading(fault.headline, id: fault.cause?.id, width: 200)
      let full = [head, evidence(of: fault)].filter { !$0.isEmpty }.joined(separator: "\n")
      sections.append(MarkdownSection(index == 0 ? .firstCause : .otherCauses, full, head, ""))
    }
    return sections
  }

  private func heading(_ text: String, id: String?, width: Int) -> String {
    let tag = id.map { " " + MarkdownText.code(Wrapping.cut($0, width: 80)) } ?? ""
    let words = MarkdownText.prose(Wrapping.cut(text, width: width))
    return "## \(answer.verdictWord): \(words)\(tag)\n"
  }

  private func evidence(of fault: Fault) -> String {
    let quotes = fault.quotes.map { quote in
      MarkdownText.code(quote.citation) + "\n" + block(quote)
    }
    let excerpts = fault.excerpts.map { excerpt in
      let rows = excerpt.rows(width: Self.codeWidth).map { "\($0.gutter) \($0.text)" }
      return MarkdownText.code(excerpt.location) + "\n"
        + MarkdownText.fence(rows.joined(separator: "\n"), language: "text")
    }
    let facts = fault.facts.map { "- \(MarkdownText.prose($0))\n" }.joined()
    let changes = fault.changes.map { change in
      let rows = change.rows.map { Wrapping.cut($0.text, width: Self.codeWidth) }
      return "Changed: \(MarkdownText.prose(change.sentence))\n"
        + (rows.isEmpty ? "" : MarkdownText.fence(rows.joined(separator: "\n"), language: "text"))
    }
    return (quotes + excerpts + [facts] + changes).filter { !$0.isEmpty }.joined(separator: "\n")
  }

  /// A quoted line in a code block, wrapped so that it needs no scrolling.
  func block(_ quote: Fault.Quote, indent: Int = 0) -> String {
    let text = quote.text(width: 3 * (Self.codeWidth - 8))
    let lines =
      quote.evidence.around == nil
      ? Wrapping.lines(text, width: Self.codeWidth - indent)
      : QuotedLines.block(quote.evidence, text).map { Wrapping.cut($0, width: 300) }
    return MarkdownText.fence(lines.joined(separator: "\n"), language: "text", indent: indent)
  }

  var services: MarkdownSection {
    guard var all = assessment.serviceTable else { return MarkdownSection(.services, "") }
    let full = table(all)
    all.rows = all.rows.prefix(8).map { $0.map { Wrapping.cut($0, width: 80) } }
    return MarkdownSection(.services, full, table(all), "")
  }
}
