/// The page that `logtriage explain` prints for one ID.
package struct ExplanationPage: Sendable {
  private let id: String
  private let title: String
  package var paragraphs: [String] = []
  private var lists: [(heading: String, items: [String])] = []

  package init(id: String, title: String) {
    self.id = id
    self.title = title
  }

  /// Adds a list under a heading, unless it is empty.
  package mutating func add(_ heading: String, _ items: [String]) {
    if !items.isEmpty { lists.append((heading, items)) }
  }

  /// Returns the page for a terminal, ending with a line break.
  package func text(columns: Int, usesColor: Bool) -> String {
    var page = TerminalPage(columns: columns, usesColor: usesColor)
    page.prose("\(title) [\(id)]", indent: 0, style: .strong)
    for paragraph in paragraphs {
      page.blank()
      page.prose(paragraph, indent: 0)
    }
    for (heading, items) in lists {
      page.blank()
      page.line(heading + ":", .strong)
      for item in items { page.prose("- " + item, indent: 2, hang: 4) }
    }
    return page.text
  }
}
