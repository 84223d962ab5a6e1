/// What the form of a line tells, whatever its words mean.
struct LineForm {
  /// A place in the code, as traces list them.
  var isFrame: Bool
  /// The reason at the end of a chain: `Caused by: …`, or an exception by its name.
  var isReason: Bool
  /// Whether the next line goes on with it: `Cannot create the folder:`.
  var leadsOn: Bool

  init(_ line: Substring) {
    let rest = line.drop(while: \.isWhitespace)
    let isIndented = rest.startIndex != line.startIndex
    let lower = rest.prefix(200).lowercased()
    isFrame =
      isIndented && Self.isFrame(rest) || rest.hasPrefix("--- End of")
      || rest.hasPrefix("goroutine ") || rest.contains(".go:") && rest.contains(" +0x")
      || rest.hasPrefix("#") && rest.dropFirst().first?.isNumber == true
      || rest.last == ")" && rest.contains("(0x")
      || Self.isPlace(rest)
    leadsOn = rest.last { !$0.isWhitespace } == ":"
    let name = rest.prefix { $0.isLetter || $0.isNumber || "._$".contains($0) }
    let next = rest[name.endIndex...].first
    isReason =
      (name.hasSuffix("Error") || name.hasSuffix("Exception")) && (next == ":" || next == "(")
      || Self.isOfRuby(rest)
      || rest.hasPrefix("--->")
      || ["caused by", "reason:", "because", "[cause]"].contains { lower.contains($0) }
  }

  /// `/shop/main.go:7:`, or ``/shop/till:7:in `open'``, and nothing else.
  private static func isPlace(_ rest: Substring) -> Bool {
    let position = rest.prefix { !$0.isWhitespace }
    let parts = position.split(separator: ":")
    guard position.contains("/"), parts.count > 1, parts[1].allSatisfy(\.isNumber) else {
      return false
    }
    let more = rest[position.endIndex...]
    return more.allSatisfy(\.isWhitespace)
      || position.hasSuffix(":in") && (more.last == "'" || more.last == ">")
        && !more.contains("': ")
  }

  /// `Shop::TillMissing: no till`, or `shop.rb:7:in `open': no till (TillMissing)`.
  private static func isOfRuby(_ rest: Substring) -> Bool {
    if rest.contains(".rb:"), rest.contains(":in "), rest.last == ")" { return rest.contains(" (") }
    guard let position = rest.firstRange(of: "::") else { return false }
    let names = rest.prefix { !$0.isWhitespace }
    return rest.first?.isUppercase == true && names.last == ":"
      && position.upperBound < names.endIndex
      && names.dropLast().allSatisfy { $0.isLetter || $0.isNumber || $0 == ":" }
  }

  private static func isFrame(_ rest: Substring) -> Bool {
    let starts = ["at ", "File \"", "from /", "raise ", "return ", "await ", "^", "~"]
    if starts.contains(where: rest.hasPrefix) { return true }
    if rest.hasPrefix("... "), rest.hasSuffix(" more") { return true }
    // Source lines that a trace quotes: a call, and nothing else.
    let call = rest.prefix { !$0.isWhitespace }
    return rest.last == ")" && call.contains("(") && !rest.contains(": ")
  }
}
