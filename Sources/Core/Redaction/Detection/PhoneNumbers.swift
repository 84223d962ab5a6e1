import Basics

/// Telephone numbers, known by a country code, a label, or a national way of grouping digits.
///
/// Digits without one of these signs are an id, a count or a time.
enum PhoneNumbers {
  private static let labels: [StaticString] = [
    "phone", "phones", "telefon", "telefono", "msisdn", "whatsapp", "sms to", "sms sent to",
  ]
  /// These are also parts of other words, or values, so they count only as the name of a field.
  private static let fieldNames: [StaticString] = ["tel", "mobile", "cell", "fax", "sms", "handy"]
  private static let labelEndings: [StaticString] = ["number", "nummer", "num", "no", "nr"]
  /// North American and British forms; `#` is any digit, and `N` one from 2 to 9.
  private static let nationalForms: [[UInt8]] = [
    "(N##) ###-####", "(N##)###-####", "N##-###-####", "1-N##-###-####", "0#### ######",
    "0## #### ####", "0### ### ####",
  ].map { form in Array(form.utf8) }
  private static let dateForms: [[UInt8]] = ["####-##-##", "####/##/##", "##.##.####"].map {
    form in Array(form.utf8)
  }

  /// The number that begins at `start` with a digit, a plus sign or a bracket.
  static func span(in bytes: [UInt8], at start: Int) -> SecretSpan? {
    guard !bytes.at(start - 1).isAlphanumeric, !bytes.at(start - 1).isOne(of: ".-_+"),
      case (let end, let digits) = extent(in: bytes, from: start), (7...15).contains(digits)
    else { return nil }
    let number = bytes[start..<end]
    guard !isDate(number), !isUnbalanced(number) else { return nil }
    let isNumber =
      isLabelled(start, in: bytes)
      || (isInternational(number, digits: digits) || isNational(number))
        && !bytes.has(" bytes", at: end) && !bytes.at(end).isTokenByte
        && (bytes[start] == UInt8(ascii: "+") || !PublicLabels.precede(start, in: bytes))
    return isNumber ? SecretSpan(range: start..<end, kind: .phone) : nil
  }

  /// The end of the groups of digits that belong together, and how many digits they have.
  private static func extent(in bytes: [UInt8], from start: Int) -> (end: Int, digits: Int) {
    var (end, digits, lastLength) = (start, 0, 0)
    while digits <= 15 {
      let first = bytes.run(from: end, limit: 3) { byte in
        byte.isOne(of: end == start ? "+(" : " -./()")
      }
      let next = bytes.run(from: first, limit: 16, while: \.isDigit)
      let isTime = bytes.has(":", at: next) && bytes.at(next + 1).isDigit
      guard next > first, !bytes.at(next).isAlphanumeric, !isTime else { break }
      // What follows a whole number is a status or a size.
      let isWhole = digits >= 11 || digits >= 10 && lastLength >= 4
      if isWhole, bytes[end].isBlank, lastLength != 2 || next - first != 2 { break }
      (end, digits, lastLength) = (next, digits + next - first, next - first)
    }
    return (end, digits)
  }

  private static func isDate(_ number: ArraySlice<UInt8>) -> Bool {
    dateForms.contains { form in fits(number.prefix(10), form) }
  }

  /// Whether a bracket encloses the number, and is no part of it.
  private static func isUnbalanced(_ number: ArraySlice<UInt8>) -> Bool {
    number.first == UInt8(ascii: "(") && !number.contains(UInt8(ascii: ")"))
  }

  /// Whether a number has a country code, and is no time zone, fraction or IP address with a sign.
  private static func isInternational(_ number: ArraySlice<UInt8>, digits: Int) -> Bool {
    guard number.first == UInt8(ascii: "+"), number.dropFirst().first != UInt8(ascii: "0") else {
      return false
    }
    let groups = number.split { byte in !byte.isDigit }.map(\.count)
    if number.contains(UInt8(ascii: ".")) { return groups.count > 4 || groups == [1, 3, 3, 4] }
    return groups.count == 1 ? digits >= 10 : groups[0] <= 3 && digits >= 9
  }

  private static func isNational(_ number: ArraySlice<UInt8>) -> Bool {
    !number.starts(with: "00".utf8) && nationalForms.contains { form in fits(number, form) }
  }

  private static func fits(_ text: ArraySlice<UInt8>, _ form: [UInt8]) -> Bool {
    text.elementsEqual(form) { byte, wanted in
      switch wanted {
      case UInt8(ascii: "#"): byte.isDigit
      case UInt8(ascii: "N"): byte.isOne(of: "23456789")
      default: byte == wanted
      }
    }
  }

  /// Whether a name such as `phone_number` or `tel:` stands before an index.
  private static func isLabelled(_ start: Int, in bytes: [UInt8]) -> Bool {
    let nameEnd = bytes.run(before: start, limit: 10) { byte in byte.isOne(of: " :=\"'\\[()>.") }
    let ending = labelEndings.first { word in bytes.has(oneOf: [word], before: nameEnd) }
    let end = bytes.run(before: nameEnd - (ending?.utf8CodeUnitCount ?? 0), limit: 1) { byte in
      byte.isOne(of: "_- ")
    }
    if bytes.has(oneOf: labels, before: end) { return true }
    guard bytes.has(oneOf: fieldNames, before: end),
      ending != nil || bytes[nameEnd..<start].contains(where: { byte in byte.isOne(of: ":=>.") })
    else { return false }
    let name = bytes[bytes.run(before: end, limit: 24, while: \.isLetter)..<end]
    return fieldNames.map(\.description).contains(SecretNames.words(of: name).last ?? "")
  }
}
