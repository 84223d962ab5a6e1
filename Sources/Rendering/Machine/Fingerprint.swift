import Basics

/// A number that stays the same for the same words (FNV-1a, 64 bits), as hexadecimal text.
enum Fingerprint {
  static func of(_ words: [String]) -> String {
    String(FNV.hash(words.joined(separator: "\u{0}").utf8), radix: 16)
  }
}
