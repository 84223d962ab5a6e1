package import Findings

extension Briefing.Excerpt {
  /// Lines that are shown in one block.
  package struct Passage {
    package let heading: String
    package let lines: [String]
  }

  /// A fitted excerpt as blocks: one for each run of a file's lines, which stay as they are, and one for a log.
  package var passages: [Passage] {
    guard quotesFile else {
      let texts = runs.map { run in run.map(\.text) }
      return [Passage(heading: title, lines: Array(texts.joined(separator: ["[…]"])))]
    }
    return runs.enumerated().map { index, run in
      let range = "lines \(run[0].number)-\(run[0].number + run.count - 1)"
      return Passage(
        heading: "\(title), \(range)" + (index == 0 ? " (\(reason))" : ""), lines: run.map(\.text))
    }
  }

  /// A fitted excerpt as one block, in which the lines of a file have their numbers.
  package var numberedLines: [String] {
    let rows = runs.map { run in
      run.map { line in quotesFile ? "\(line.number) | \(line.text)" : line.text }
    }
    return Array(rows.joined(separator: ["[…]"]))
  }

  private var runs: [[Briefing.Line]] {
    var runs: [[Briefing.Line]] = []
    for line in lines {
      if runs.last?.last?.number != line.number - 1 { runs.append([]) }
      runs[runs.count - 1].append(line)
    }
    return runs
  }
}

private struct ExcerptFigure: Figure {
  let excerpt: Briefing.Excerpt
  var drawing: String? { nil }

  func lines(width: Int) -> [Inline] { excerpt.numberedLines.map { line in Inline(line) } }
}

extension Document {
  private static let excerptBytes = 8000

  /// Adds the best excerpts of a redacted briefing to a ticket, where they are the first to be cut.
  mutating func add(_ briefing: Briefing?) {
    guard let briefing else { return }
    let items = briefing.fitted(to: Self.excerptBytes).map { excerpt in
      let heading: Inline =
        excerpt.quotesFile ? "\(code: excerpt.title): \(excerpt.reason)" : Inline(excerpt.title)
      return Item(heading, [.figure(ExcerptFigure(excerpt: excerpt))])
    }
    sections.append(
      Section(
        "Excerpts", rank: .folded, anchor: "excerpts",
        [.list(.places, items), .bullets(briefing.notes)]))
  }
}
