import Basics

/// The shapes of lines that need no further scan for secrets, in bounded memory.
///
/// Most lines differ from earlier ones only in numbers and ids. Such a shape is harmless once
/// several of its lines, and all of them, had no secret.
package struct HarmlessShapes: Sendable {
  /// For each shape, how many scans found nothing; negative once one found a secret.
  private var cleanScans: [UInt64: Int] = [:]

  private static let scansToTrust = 8
  private static let maxShapes = 1 << 16

  package init() {}

  package func contains(_ shape: UInt64) -> Bool { cleanScans[shape] ?? 0 >= Self.scansToTrust }

  package mutating func addScan(of shape: UInt64, isClean: Bool) {
    let scans = cleanScans[shape] ?? 0
    if cleanScans.count >= Self.maxShapes { cleanScans.removeAll(keepingCapacity: true) }
    cleanScans[shape] = isClean && scans >= 0 ? scans + 1 : -1
  }

  /// A hash in which numbers and long hexadecimal ids count only by their length.
  ///
  /// A word of one repeated digit counts as it is: `token=00000000` passes for a mask. The shape
  /// by which rules are searched cannot serve here, since it makes all digits equal: masks would
  /// teach it to pass a real token, and order numbers a card number.
  package static func shape(of text: UnsafeRawBufferPointer) -> UInt64 {
    let minIDLength = 12
    // Only its digits tell a card number from an order number.
    let minCardLength = 13
    var hash = FNV.offsetBasis
    var index = 0
    while index < text.count {
      let start = index
      var (word, digits, isHex, isVaried) = (FNV.offsetBasis, 0, true, false)
      while index < text.count, case let byte = text[index], byte.isAlphanumeric {
        word = FNV.combine(word, UInt64(byte))
        if byte.isDigit { digits += 1 } else if !byte.isHexDigit || byte.isUpper { isHex = false }
        if byte != text[start] { isVaried = true }
        index += 1
      }
      let length = index - start
      let isNumber = digits == length && length < minCardLength && (isVaried || length <= 2)
      let isID = isHex && length >= minIDLength && digits > 0 && digits < length
      hash = FNV.combine(hash, isNumber ? UInt64(length) : isID ? UInt64(length) << 32 : word)
      if index < text.count { hash = FNV.combine(hash, UInt64(text[index])) }
      index += 1
    }
    return hash
  }
}
