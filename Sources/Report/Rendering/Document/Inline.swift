/// Text within a line: prose and code, with emphasis and links.
///
/// Write it as a string literal: `"Or \(id: rival.id); its check: \(rival.separatedBy)"`.
package struct Inline {
  /// A run of text of one kind.
  struct Span {
    enum Kind {
      case prose, code
      /// The id of a cause or a finding: code, which a terminal puts in brackets.
      case id
    }

    var text: String
    var kind = Kind.prose
    var style = TextStyle.plain
    /// The anchor that it leads to.
    var link: String?

    fileprivate var isBare: Bool { kind == .prose && style == .plain && link == nil }
  }

  private(set) var spans: [Span] = []

  package init(_ text: String, _ style: TextStyle = .plain, link: String? = nil) {
    append(Span(text: text, style: style, link: link))
  }

  init(code: String, _ style: TextStyle = .plain, link: String? = nil) {
    append(Span(text: code, kind: .code, style: style, link: link))
  }

  init(id: String) { append(Span(text: id, kind: .id, style: .faint)) }

  /// Joins the parts that are not empty.
  init(_ parts: [Inline], separator: String) {
    for part in parts where !part.isEmpty {
      if !isEmpty { append(Span(text: separator)) }
      for span in part.spans { append(span) }
    }
  }

  var isEmpty: Bool { spans.isEmpty }

  /// The text without markup.
  var plain: String { spans.map { $0.kind == .id ? "[\($0.text)]" : $0.text }.joined() }

  /// Joins neighbouring prose, so that a writer escapes whole words.
  private mutating func append(_ span: Span) {
    if span.isBare, spans.last?.isBare == true {
      spans[spans.count - 1].text += span.text
    } else if !span.text.isEmpty {
      spans.append(span)
    }
  }
}

extension Inline: ExpressibleByStringInterpolation {
  package struct StringInterpolation: StringInterpolationProtocol {
    fileprivate var parts: [Inline] = []

    package init(literalCapacity: Int, interpolationCount: Int) {}
    package mutating func appendLiteral(_ text: String) { parts.append(Inline(text, .plain)) }
    package mutating func appendInterpolation(_ text: String) { appendLiteral(text) }
    package mutating func appendInterpolation(_ text: Inline) { parts.append(text) }
    package mutating func appendInterpolation(code: String) { parts.append(Inline(code: code)) }
    package mutating func appendInterpolation(id: String) { parts.append(Inline(id: id)) }
  }

  package init(stringLiteral text: String) { self.init(text, .plain) }

  package init(stringInterpolation: StringInterpolation) {
    self.init(stringInterpolation.parts, separator: "")
  }
}
