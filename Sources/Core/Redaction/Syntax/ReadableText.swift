import Basics

/// Recognises values that people and programs write to be read: names, times and source locations.
enum ReadableText {
  /// Whether a value is a name of several words: `shop_db_2024`, `sha256WithRSAEncryption`.
  static func isIdentifier(_ value: ArraySlice<UInt8>) -> Bool {
    guard value.allSatisfy(\.isNameByte) else { return false }
    let parts = parts(of: value)
    let words = parts.filter(isWord)
    let covered = words.reduce(0) { $0 + $1.count }
    // Short pieces are pronounceable by chance.
    return words.count >= 2 && covered >= words.count * 4
      && covered * 3 >= value.count(where: \.isLetter) * 2
      && parts.count - words.count <= 2
  }

  /// Whether a value is like that of an ordinary setting: `redis`, `eu-west-1`, `auth.example.com`.
  static func isPlainSetting(_ value: ArraySlice<UInt8>) -> Bool {
    let parts = value.split { $0.isOne(of: "._-") }
    let hasOneCase = !value.contains(where: \.isUpper) || !value.contains(where: \.isLower)
    return hasOneCase && (1...3).contains(parts.count)
      && parts.allSatisfy { part in
        part.count <= 10 && part.allSatisfy(\.isLetter)
          || part.count <= 2 && part.allSatisfy(\.isDigit)
      }
  }

  /// Whether a value is one word and a number, like the name of a replica: `Worker01`.
  static func isNumberedWord(_ value: ArraySlice<UInt8>) -> Bool {
    value.allSatisfy(\.isNameByte) && parts(of: value).count == 1
  }

  /// Whether a value is a file with a line number, also in brackets: `(compose.yaml:12)`.
  static func isSourceLocation(_ value: ArraySlice<UInt8>) -> Bool {
    var text = value.drop { $0.isOne(of: "([") }
    while text.last?.isOne(of: ")],.") == true { text = text.dropLast() }
    let fields = text.split(separator: UInt8(ascii: ":"), omittingEmptySubsequences: false)
    guard (2...3).contains(fields.count),
      fields.dropFirst().allSatisfy({ (1...6).contains($0.count) && $0.allSatisfy(\.isDigit) }),
      fields[0].allSatisfy({ $0.isNameByte || $0 == UInt8(ascii: "/") }),
      let dot = fields[0].lastIndex(of: UInt8(ascii: "."))
    else { return false }
    let suffix = fields[0][(dot + 1)...]
    return (1...10).contains(suffix.count) && suffix.allSatisfy(\.isLower)
  }

  /// Whether a value is a date of ISO 8601, with or without a time.
  static func isDate(_ value: ArraySlice<UInt8>) -> Bool {
    value.count >= 10 && value.dropFirst(10).allSatisfy { $0.isDigit || $0.isOne(of: "TZ:.+- ") }
      && zip(value, "0000-00-00".utf8).allSatisfy { $1 == 0x2d ? $0 == $1 : $0.isDigit }
  }

  /// The runs of letters, parted where a capital begins a word: `With`, `RSA`, `Encryption`.
  private static func parts(of value: ArraySlice<UInt8>) -> [ArraySlice<UInt8>] {
    value.split { !$0.isLetter }.flatMap { run -> [ArraySlice<UInt8>] in
      let starts = run.indices.filter { index in
        index == run.startIndex
          || run[index].isUpper
            && (run[index - 1].isLower || index + 1 < run.endIndex && run[index + 1].isLower)
      }
      return zip(starts, starts.dropFirst() + [run.endIndex]).map { run[$0..<$1] }
    }
  }

  /// Whether letters can be pronounced: they have a vowel, and no five consonants in a row.
  private static func isWord(_ letters: ArraySlice<UInt8>) -> Bool {
    let consonants = letters.split(omittingEmptySubsequences: false) {
      ($0 | 0x20).isOne(of: "aeiouy")
    }
    return letters.count >= 3 && consonants.count > 1 && consonants.allSatisfy { $0.count < 5 }
  }
}
