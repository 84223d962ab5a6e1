import Basics

/// Strings and bare words, in the notations of shells, data formats and programming languages.
extension SecretScanner {
  static let maxValueLength = 8192  // bytes

  /// A quoted text.
  struct QuotedString {
    var content: Range<Int>
    /// The index after the closing quote.
    var end: Int
    var isClosed: Bool
  }

  /// The string whose opening quote is at `start`; the quote may be escaped or tripled.
  func string(at start: Int) -> QuotedString? {
    let open = bytes.run(from: start, limit: 8, while: \.isBackslash)
    let quote = bytes.at(open)
    guard quote.isQuote else { return nil }
    let isTripled = bytes.at(open + 1) == quote && bytes.at(open + 2) == quote
    // SQL and PostgreSQL's settings double the quotes of a string inside another.
    let isNested = bytes.has("''", at: open) && bytes.at(open + 2).isAlphanumeric
    return string(
      from: open + (isTripled ? 3 : isNested ? 2 : 1), closedBy: quote, escapes: open - start)
  }

  /// A string from its first byte to its closing quote, or to the end of its line without one.
  ///
  /// A quote that is escaped deeper than the opening one does not close it, nor does the doubled
  /// quote of SQL and YAML.
  func string(from start: Int, closedBy quote: UInt8, escapes: Int) -> QuotedString {
    var (index, slashes) = (start, 0)
    let bound = min(bytes.count, start + Self.maxValueLength)
    while index < bound {
      if bytes[index] == quote, escapes == 0 ? slashes % 2 == 0 : slashes <= escapes {
        let next = bytes.at(index + 2)
        let isDoubled =
          index > start && bytes.at(index + 1) == quote
          && (next.isAlphanumeric || next.isOne(of: "!#$%&*+-=?@^_~"))
        if !isDoubled {
          let end = escapes == 0 ? index : index - slashes
          return QuotedString(content: start..<end, end: index + 1, isClosed: true)
        }
        index += 1
      }
      slashes = bytes[index].isBackslash ? slashes + 1 : 0
      index += 1
    }
    var end = bytes.run(from: start, limit: Self.maxValueLength) { $0 != 0x0a }
    // The line may be a string of JSON, whose own quote has to stay.
    end =
      (start..<end).first {
        bytes[$0] == 0x22 && bytes.at($0 + 1).isOne(of: ",]}") && !bytes.at($0 - 1).isBackslash
      } ?? end
    return QuotedString(content: start..<end, end: end, isClosed: false)
  }

  /// The string at `start`, also after a language's prefix: `b'…'`, `N'…'`, `<<"…">>`, `Some("…")`,
  /// `string(8) "…"`.
  func wrappedString(at start: Int) -> QuotedString? {
    var index = start
    for _ in 0..<3 {
      if let text = string(at: index) { return text }
      let word = bytes.run(from: index, limit: 32, while: \.isLetter)
      if bytes.has("string(", at: index) {
        index = bytes.run(from: word, limit: 10) { $0.isDigit || $0.isOne(of: "() ") }
      } else if bytes.at(index).isUpper, bytes.has("(", at: word) {
        index = word + 1
      } else if bytes.has("<<", at: index) {
        index += 2
      } else if bytes.at(index).isOne(of: "bfruNE$@"), let text = string(at: index + 1) {
        return text.isClosed ? text : nil
      } else {
        return nil
      }
    }
    return nil
  }

  /// The end of a value without quotes.
  ///
  /// A password may hold any punctuation, so that ends the value only where it also ends something
  /// around it: before a blank, a quote, a closing bracket or the next setting. So the `;` of
  /// `REDIS_PASSWORD=Yng7b5;1yBMWX` belongs to the value.
  func wordEnd(from start: Int) -> Int {
    var (index, depth) = (start, 0)
    let bound = min(bytes.count, start + Self.maxValueLength)
    scan: while index < bound {
      let next = bytes.at(index + 1)
      switch bytes[index] {
      case let byte where byte.isSpace || byte == 0: break scan
      case let byte where byte.isQuote && next.followsValue: break scan
      case let byte where byte.isOne(of: "([{<"):
        if bytes.has("</", at: index) || bytes.has("<br", at: index) { break scan }
        depth += 1
      case let byte where byte.isOne(of: ")]}>"):
        if depth == 0, next.followsValue || next.isOne(of: "([{") { break scan }
        depth = max(0, depth - 1)
      case let byte where byte.isOne(of: ",;&"):
        if next.isSpace || next == 0 || next.isQuote || next.isBackslash { break scan }
        if bytes.has("&& ", at: index) || opensSetting(at: index + 1) { break scan }
      default: break
      }
      index += 1
    }
    return bytes.run(before: index, limit: index - start) { $0.isOne(of: ".\\") }
  }

  /// Whether `name=` or `name:` begins at an index; after a `;` the name may have blanks:
  /// `;User Id=sa`.
  func opensSetting(at start: Int, separators: StaticString = "=:") -> Bool {
    guard bytes.at(start).isLetter else { return false }
    var end = bytes.run(from: start, limit: Self.maxNameLength, while: \.isNameByte)
    while bytes.has(";", at: start - 1), end - start < 40, bytes[start].isUpper,
      bytes.at(start + 1).isLower, bytes.at(end) == 0x20, bytes.at(end + 1).isUpper
    {
      end = bytes.run(from: end + 1, limit: 24, while: \.isLetter)
    }
    // The padding of base64 is no separator.
    return bytes.at(end).isOne(of: separators) && !bytes.has("==", at: end)
      && !SecretValues.looksGenerated(bytes[start..<end])
  }
}

extension UInt8 {
  /// Whether the byte may come after the quote or bracket that closes a value.
  fileprivate var followsValue: Bool {
    isSpace || self == 0 || isQuote || isOne(of: ",;:.)]}>\\/")
  }
}
