import Basics

/// A word of an error that may stand in the user's files.
struct Term {
  /// What the words around it say about it.
  enum Blame { case rejected, missing }

  let text: String
  var isQuoted: Bool = false
  var blame: Blame?
  /// Whether the program names it as valid: `did you mean 'option'`.
  var isOffered: Bool = false
  /// The mark that follows it directly: `=` after the name of a field, `:` before a detail.
  private var mark: UInt8?

  private static let maxBytes = 2000
  private static let maxTerms = 48

  var isPath: Bool { text.hasPrefix("/") }

  /// Whether it has a form that prose lacks: `max_size`, `maxSize`, `-Xmx`, `db:5432`.
  var isCompound: Bool {
    text.utf8.contains { !$0.isAlphanumeric }
      || zip(text.utf8, text.utf8.dropFirst()).contains { $0.isLower && $1.isUpper }
  }

  /// How strongly the error points at it; 0 for a word of prose.
  var weight: Int { (blame == nil ? 0 : 3) + (isQuoted ? 2 : 0) + (isCompound ? 2 : 0) }

  /// What to look for if the files lack the whole: programs join paths, addresses and nested keys.
  var pieces: [String] {
    let names = text.split { "/:@".contains($0) }.suffix(12).map(String.init)
    let folders = names.indices.dropFirst().reversed().map {
      "/" + names[..<$0].joined(separator: "/")
    }
    let key = text.split(separator: ".").suffix(blame == .rejected ? 1 : 0).map(String.init)
    let ofURL = text.split(separator: "/").dropFirst().prefix(1).map(String.init)
    let all =
      isPath ? names.suffix(1) + folders : text.contains("://") ? ofURL : names.reversed() + key
    return all.filter { $0 != text && $0.count > 2 && !Wording.common.contains($0.lowercased()) }
  }

  /// The words of a message, without those that any message has.
  static func all(in message: String) -> [Term] {
    var words = split(message)
    let prose = words.map { $0.isQuoted ? "" : $0.text.lowercased() }
    let isTerm = words.indices.map { index in
      let text = words[index].text.utf8
      return text.count(where: \.isAlphanumeric) > (words[index].isQuoted ? 1 : 2)
        && !Wording.common.contains(prose[index])
    }
    for index in words.indices {
      if Wording.offers(prose, at: index) {
        for later in index..<words.count { words[later].isOffered = true }
      }
      guard let (blame, followsSubject) = Wording.blame(prose, at: index) else { continue }
      let following = words.indices.dropFirst(index + 1).prefix(6).filter { isTerm[$0] }
      // In `unknown balance method 'x'`, the plain words only say what `x` is.
      let phrase = following.prefix { next in
        let isField = words[next].mark == UInt8(ascii: "=") && next != following.first
        return !isField && !prose[index..<next].contains(where: Wording.places.contains)
      }
      var object = phrase.first { words[$0].weight > 0 } ?? phrase.last ?? following.first
      // What follows `is not a` is the kind of value that was expected, unless it quotes the value.
      if ["a", "an"].contains(prose[index]) {
        object = following.first { next in
          words[next].isQuoted
            || words[next - 1].mark == UInt8(ascii: ":")
              && (words[next].isCompound || next == words.count - 1)
        }
      }
      let subject = (0..<index).suffix(4).last { isTerm[$0] }
      // `"URL": unsupported scheme "x"` is about `x`, and `"x" is not allowed in "y"` about `x` too.
      let hasOwnObject =
        phrase.contains { words[$0].isQuoted }
        || words[index].mark == UInt8(ascii: ":") && subject.map { words[$0].weight } == 0
      for blamed in [object, followsSubject && !hasOwnObject || object == nil ? subject : nil] {
        if let blamed, words[blamed].blame == nil { words[blamed].blame = blame }
      }
    }
    let terms = words.indices.filter { isTerm[$0] || words[$0].isOffered }.map { words[$0] }
    return Array(terms.sorted { $0.weight > $1.weight }.distinct(by: \.text).prefix(maxTerms))
  }

  /// Splits at blanks, quotes and brackets, and drops the fields that only describe a request.
  private static func split(_ message: String) -> [Term] {
    let bytes = Array(message.replacing("\\n", with: " ").utf8.prefix(maxBytes))
    let isQuote = { (byte: UInt8?) in byte.map { "\"'`".utf8.contains($0) || $0 > 0x7F } ?? false }
    var isSkipped = false
    return bytes.split { !$0.isAlphanumeric(or: "_-./:@") }.compactMap { word in
      let text = String(decoding: word.trimming { ".:".utf8.contains($0) }, as: UTF8.self)
      let before = bytes[..<word.startIndex].last
      let after = bytes[word.endIndex...].first { $0 != UInt8(ascii: "\\") }
      let isKey = after == UInt8(ascii: "=")
      guard !text.isEmpty else { return nil }
      defer {
        let isListed = bytes[..<word.startIndex].suffix(2).elementsEqual(", ".utf8)
        isSkipped =
          (isKey || isListed && word.last == UInt8(ascii: ":"))
          && Wording.circumstances.contains(text)
          || Wording.beforeRequest.contains { phrase in
            bytes[..<word.endIndex].suffix(phrase.utf8.count).elementsEqual(phrase.utf8)
          }
      }
      let isQuoted = isQuote(before) && (isQuote(after) || isKey)
      let mark = word.last == UInt8(ascii: ":") ? word.last : after
      return isSkipped ? nil : Term(text: text, isQuoted: isQuoted, mark: mark)
    }
  }
}
