import Rules

/// The shape of a line, independent of any rule.
package struct LineForm {
  /// Whether it is a stack frame: `at shop.open(fatal.js:7)`.
  package var isFrame: Bool
  /// Whether it names an exception: `KeyError: 'x'`.
  package var isException: Bool
  /// Whether it names an exception or a cause: `KeyError: 'x'`, `Caused by: x`.
  package var isReason: Bool
  /// Whether the next line continues it: `error: cannot make /x:`.
  package var endsWithColon: Bool

  private static let reasonWords: [StaticString] = ["caused by", "reason:", "because", "[cause]"]

  package init(_ line: Substring) {
    let rest = line.drop(while: \.isWhitespace)
    let lower = rest.bounded(to: 200).lowercased()
    isFrame = Self.isFrame(line: line)
    endsWithColon = rest.last { !$0.isWhitespace } == ":"
    let name = rest.prefix { $0.isLetter || $0.isNumber || "._$".contains($0) }
    let next = rest[name.endIndex...].first
    let hasCode = rest[name.endIndex...].hasPrefix(" (0x")
    isException =
      (name.hasSuffix("Error") || name.hasSuffix("Exception"))
      && (next == ":" || next == "(" || hasCode)
      || Self.isRubyException(rest)
    isReason =
      isException || rest.hasPrefix("--->")
      || Self.reasonWords.contains(where: lower.holds)
  }

  static func isFrame(line: Substring) -> Bool {
    let rest = line.drop(while: \.isWhitespace)
    return rest.startIndex != line.startIndex && isFrame(rest) || rest.hasPrefix("--- End of")
      || rest.hasPrefix("goroutine ") || rest.holds(".go:") && rest.holds(" +0x")
      || rest.hasPrefix("#") && rest.dropFirst().first?.isNumber == true
      || rest.last == ")" && rest.holds("(0x")
      || isSourceLocation(rest)
  }

  /// Whether a line is only a source location: `/shop/main.go:7:`, or Ruby's form with `:in`.
  private static func isSourceLocation(_ rest: Substring) -> Bool {
    let position = rest.prefix { !$0.isWhitespace }
    let parts = position.split(separator: ":")
    guard position.holds("/"), parts.count > 1, parts[1].allSatisfy(\.isNumber) else {
      return false
    }
    let more = rest[position.endIndex...]
    return more.allSatisfy(\.isWhitespace)
      || position.hasSuffix(":in") && (more.last == "'" || more.last == ">")
        && !more.holds("': ")
  }

  /// Whether a line is a Ruby exception: `Shop::TillMissing: no till here`, or one that ends with
  /// `(TillMissing)`.
  private static func isRubyException(_ rest: Substring) -> Bool {
    if rest.holds(".rb:"), rest.holds(":in "), rest.last == ")" { return rest.holds(" (") }
    guard let position = rest.range(ofBytes: "::") else { return false }
    let names = rest.prefix { !$0.isWhitespace }
    return rest.first?.isUppercase == true && names.last == ":"
      && position.upperBound < names.endIndex
      && names.dropLast().allSatisfy { $0.isLetter || $0.isNumber || $0 == ":" }
  }

  /// Whether an indented line is a frame or quoted source: `File "a.py", line 1, in f`, `g()`.
  private static func isFrame(_ rest: Substring) -> Bool {
    let starts = ["at ", "File \"", "from /", "raise ", "return ", "await ", "^", "~"]
    if starts.contains(where: rest.hasPrefix) { return true }
    if rest.hasPrefix("... "), rest.hasSuffix(" more") { return true }
    // Source lines that a trace quotes: a call, and nothing else.
    let call = rest.prefix { !$0.isWhitespace }
    return rest.last == ")" && call.holds("(") && !rest.holds(": ")
  }

  /// Whether a word that is also a level only begins a sentence: `Alert rules loaded`.
  ///
  /// A level is written in capitals, or a mark follows it. `Error` and `Fatal` begin real errors too.
  package static func beginsAsProse(_ text: Substring) -> Bool {
    let words = text.bounded(to: 200).split(separator: " ", maxSplits: 1)
    guard words.count == 2, ["Alert", "Critical", "Panic", "Severe", "Warning"].contains(words[0]),
      words[1].first?.isLowercase == true
    else { return false }
    return Array(words[1].utf8).withUnsafeBytes(Keywords.mark) != .failure
  }
}
