import LogStream

/// English names of days and months, which are part of a date: `Sat Jun 18 02:23:10 2005`.
enum CalendarWord {
  private static let names: [StaticString] = [
    "Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday", "Sunday", "January",
    "February", "March", "April", "May", "June", "July", "August", "September", "October",
    "November", "December",
  ]

  /// Whether the word at a range is such a name, in full or its first three letters, with a capital.
  static func matches(_ text: ByteText, _ range: Range<Int>) -> Bool {
    let word = text[range]
    guard word.count >= 3, word[0] < UInt8(ascii: "a") else { return false }
    return names.contains { name in
      word.count == 3 ? (0..<3).allSatisfy { word[$0] == name.utf8Start[$0] } : word.equals(name)
    }
  }
}
