/// A text with placeholders in braces.
///
/// `${VAR}`, `%{http_code}`, `{{.State}}` and braces that contain blanks are no placeholders.
package struct StepText {
  package enum Part: Equatable {
    case text(String)
    case name(String)
  }

  package let parts: [Part]

  package init(_ text: String) {
    var parts: [Part] = []
    var plain = ""
    var rest = Substring(text)
    while let character = rest.first {
      if character == "{", let name = Self.name(at: rest, after: plain.last) {
        parts += [.text(plain), .name(name)]
        plain = ""
        rest = rest.dropFirst(name.count + 2)
      } else {
        plain.append(character)
        rest = rest.dropFirst()
      }
    }
    self.parts = (parts + [.text(plain)]).filter { $0 != .text("") }
  }

  package var names: [String] {
    parts.compactMap { if case .name(let name) = $0 { name } else { nil } }
  }

  private static func name(at text: Substring, after last: Character?) -> String? {
    guard last != "$", last != "%", last != "{", let close = text.prefix(80).firstIndex(of: "}")
    else { return nil }
    let name = text[text.index(after: text.startIndex)..<close]
    guard name.first?.isLetter == true,
      name.allSatisfy({ $0.isLetter || $0.isNumber || "./-_:".contains($0) })
    else { return nil }
    return String(name)
  }
}
