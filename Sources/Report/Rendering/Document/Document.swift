package import Findings

/// The content of a page for people; one writer each prints it as text, Markdown and HTML.
///
/// Texts are stored as they are, and the writers escape them. The writers leave out what is empty.
package struct Document {
  /// A verdict with its evidence for each fault; the first one opens the page.
  var answers: [Section]
  /// The most important first.
  var sections: [Section]
  var footer: String

  package init(answers: [Section], sections: [Section], footer: String = "") {
    (self.answers, self.sections, self.footer) = (answers, sections, footer)
  }
}

/// A title with the blocks below it.
package struct Section {
  /// How prominent a section is.
  package enum Rank {
    /// It is shown, and it is the last to be shortened.
    case essential
    case open
    /// Only its title shows until the reader opens it.
    case folded
  }

  var title: String
  /// The words beside the title, such as the headline beside a verdict.
  var subject: Inline
  var style: TextStyle
  var rank: Rank
  /// The name by which links refer to it.
  var anchor: String
  var blocks: [Block]

  package init(
    _ title: String, subject: Inline = "", style: TextStyle = .strong, rank: Rank = .open,
    anchor: String = "", _ blocks: [Block]
  ) {
    (self.title, self.subject, self.style) = (title, subject, style)
    (self.rank, self.anchor, self.blocks) = (rank, anchor, blocks)
  }
}

/// One part of a section or of an item of a list.
package enum Block {
  /// What the items of a list are.
  package enum ListKind {
    case bullets
    /// Numbered steps, of which none may be left out.
    case steps
    /// Statements with their reasons, each in a box.
    case cards
    /// Entries of a register, which a browser folds and searches.
    case entries
    /// Locations, each above the lines that stand there.
    case places
  }

  case paragraph(Inline)
  /// A text that must not be overlooked, such as a danger.
  case notice(label: String, TextStyle, String)
  case list(ListKind, [Item])
  case table(columns: [String], rows: [[Inline]])
  /// Shell text; it is never wrapped, because users copy it.
  case command(String)
  case diff(String)
  /// A line of the input, and its neighbours if they were read.
  case quote(String, of: Evidence)
  /// Blocks that are folded behind a summary where the format can do that.
  case details(summary: String, [Block])
  case figure(any Figure)

  /// A list of plain texts.
  package static func bullets(_ texts: [String]) -> Block {
    .list(.bullets, texts.map { Item(Inline($0)) })
  }

  /// A table of plain texts.
  package static func grid(_ columns: [String], _ rows: [[String]]) -> Block {
    .table(columns: columns, rows: rows.map { $0.map { Inline($0) } })
  }

  /// One paragraph for each part of a text between empty lines.
  static func paragraphs(_ text: String, _ style: TextStyle = .plain) -> [Block] {
    TerminalPage.paragraphs(text).map { .paragraph(Inline($0, style)) }
  }
}

/// One entry of a list.
package struct Item {
  /// A word before the text, such as a severity, and its style.
  var label: (word: String, style: TextStyle)?
  var text: Inline
  /// Locations or ids, which a terminal puts at its right edge.
  var references: [Inline]
  /// The name by which links refer to it.
  var anchor: String?
  var blocks: [Block]

  init(
    label: (word: String, style: TextStyle)? = nil, _ text: Inline, at references: [Inline] = [],
    anchor: String? = nil, _ blocks: [Block] = []
  ) {
    (self.label, self.text, self.references) = (label, text, references)
    (self.anchor, self.blocks) = (anchor, blocks)
  }
}

/// A picture that lays itself out: in lines of text, as a drawing, or both.
package protocol Figure {
  /// Lines of at most `width` cells; empty for a figure that only a browser can show.
  func lines(width: Int) -> [Inline]
  /// Escaped markup; nil to show the lines.
  var drawing: String? { get }
}

/// A figure that only a browser can show.
protocol Drawing: Figure {
  /// Escaped markup; empty if there is nothing to draw.
  var html: String { get }
}

extension Drawing {
  var drawing: String? { html }

  func lines(width: Int) -> [Inline] { [] }
}
