import Basics

/// The rules that resolve an untagged plain scalar to a value.
package enum YAMLSchema: Sendable {
  /// The core schema of YAML 1.2.2 (10.3).
  case core
  /// What docker compose's reader does with a value of no declared type (`resolve.go` of
  /// go-yaml/yaml @v3.0.1): as core, but `017` is octal, `0b1` binary, and `_` may group digits.
  case compose

  /// Resolves a plain scalar.
  package func value(of text: String) -> YAMLValue {
    switch text {
    case "", "~", "null", "Null", "NULL": return .null
    case "true", "True", "TRUE": return .bool(true)
    case "false", "False", "FALSE": return .bool(false)
    default: break
    }
    guard let first = text.utf8.first,
      first.isDigit || first == UInt8(ascii: "+") || first == .dash || first == .dot
    else { return .string(text) }
    if let number = integer(text) { return number }
    if let float = float(text) { return .float(float) }
    return .string(text)
  }
}

// MARK: - Numbers

extension YAMLSchema {
  private func integer(_ text: String) -> YAMLValue? {
    var digits = Substring(text)
    let isNegative = digits.first == "-"
    let isSigned = isNegative || digits.first == "+"
    if isSigned { digits.removeFirst() }
    if self == .compose { digits.removeAll { $0 == "_" } }
    guard digits.utf8.first?.isDigit == true else { return nil }
    let (radix, prefix) = radix(of: digits, isSigned: isSigned)
    return Self.number(digits.dropFirst(prefix), radix: radix, isNegative: isNegative)
  }

  /// The radix of a number and the length of its prefix.
  private func radix(of digits: Substring, isSigned: Bool) -> (Int, Int) {
    switch self == .compose ? digits.prefix(2).lowercased() : String(digits.prefix(2)) {
    case "0x" where self == .compose || !isSigned: (16, 2)
    case "0o" where self == .compose || !isSigned: (8, 2)
    case "0b" where self == .compose: (2, 2)
    default: self == .compose && digits.count > 1 && digits.first == "0" ? (8, 1) : (10, 0)
    }
  }

  private static func number(
    _ digits: Substring, radix: Int, isNegative: Bool
  ) -> YAMLValue? {
    guard !digits.isEmpty, digits.utf8.allSatisfy({ ($0.hexValue ?? 99) < radix }) else {
      return nil
    }
    if let number = Int((isNegative ? "-" : "") + digits, radix: radix) { return .integer(number) }
    if radix == 10 { return Double((isNegative ? "-" : "") + digits).map(YAMLValue.float) }
    let magnitude = digits.utf8.reduce(0.0) { $0 * Double(radix) + Double($1.hexValue ?? 0) }
    return .float(isNegative ? -magnitude : magnitude)
  }

  private func float(_ text: String) -> Double? {
    switch text {
    case ".inf", ".Inf", ".INF", "+.inf", "+.Inf", "+.INF": return .infinity
    case "-.inf", "-.Inf", "-.INF": return -.infinity
    case ".nan", ".NaN", ".NAN": return .nan
    default: break
    }
    let digits = self == .core ? text : text.filter { $0 != "_" }
    // `Double` also reads hexadecimal numbers, `inf` and `nan`, which are texts in YAML.
    return digits.utf8.allSatisfy { $0.isDigit || "+-.eE".utf8.contains($0) } ? Double(digits) : nil
  }
}
