import Basics
import LogStream

/// Names a path or a job without its ids, as far as one line shows them.
///
/// `RouteParameters` finds the parameters that look like any other word.
enum RouteName {
  private static let maxBytes = 120

  /// The text with a star for each id, and with the letters that percent signs encode.
  static func bytes(of whole: ByteText) -> [UInt8] {
    let path = whole[0..<(whole.contains("%") ? 3 * maxBytes : maxBytes)]
    var (name, start) = ([UInt8](), 0)
    name.reserveCapacity(path.count)
    while start < path.count {
      if let byte = escapedByte(in: path, at: start) {
        if byte >= 0x80 { name.append(byte) } else { name += path[start..<(start + 3)].array }
        start += 3
        continue
      }
      let letters = path.end(from: start) { $0.isLetter }
      let end = path.endOfUUID(at: start) ?? path.end(from: letters) { $0.isAlphanumeric }
      if letters < end, !isName(start..<end, in: path) {
        name.append(UInt8(ascii: "*"))
      } else {
        path[start..<max(end, start + 1)].withBytes { name += $0 }
      }
      start = max(end, start + 1)
    }
    return name
  }

  /// A hash of the names with digits, which `LineKind` leaves out; parts store it.
  static func hashOfNames(in whole: ByteText) -> UInt64 {
    let path = whole[0..<maxBytes]
    var (hash, start): (UInt64, Int) = (0, 0)
    while start < path.count {
      let letters = path.end(from: start) { $0.isLetter }
      let end = path.end(from: letters) { $0.isAlphanumeric }
      if letters < end, isName(start..<end, in: path) {
        let word = path[start..<end]
        hash = hash &* 31 &+ (isVersion(word) ? UInt64(word[1]) : word.withBytes { FNV.hash($0) })
      }
      start = end + 1
    }
    return hash
  }

  /// Whether a word with a digit is a name: `/v2`, `/oauth2` or `/i18n`, but not in `/products/p7`.
  private static func isName(_ range: Range<Int>, in path: ByteText) -> Bool {
    let word = path[range]
    guard path.hasPrefix("/", at: range.lowerBound - 1), word.byte(0).isLower, word.count <= 7
    else { return false }
    if isVersion(word) { return true }
    let letters = word.end(from: 0) { $0.isLower }
    let digits = word.end(from: letters) { $0.isDigit } - letters
    let isNumeronym = letters == 1 && digits <= 2 && word.count == digits + 2 && !word[0].isHexDigit
    let followsPlural = path.hasPrefix("s/", at: range.lowerBound - 2)
    return !followsPlural && (letters == word.count - 1 || isNumeronym)
  }

  private static func isVersion(_ word: ByteText) -> Bool { word.count == 2 && word.hasPrefix("v") }

  private static func escapedByte(in path: ByteText, at index: Int) -> UInt8? {
    let (high, low) = (path.byte(index + 1), path.byte(index + 2))
    guard path.byte(index) == UInt8(ascii: "%"), high.isHexDigit, low.isHexDigit else { return nil }
    func value(_ digit: UInt8) -> UInt8 { digit & 0xF + (digit.isDigit ? 0 : 9) }
    return value(high) << 4 | value(low)
  }
}
