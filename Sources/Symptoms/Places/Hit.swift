import Basics
import Findings

/// One occurrence of a word in a line.
struct Hit {
  let line: SearchedSettings.Line
  let bytes: Range<Int>

  private var before: [UInt8] { Array(line.text.utf8.prefix(bytes.lowerBound)) }
  private var after: [UInt8] { Array(line.text.utf8.dropFirst(bytes.upperBound)) }

  /// The word as the line spells it.
  var text: String { String(decoding: Array(line.text.utf8)[bytes], as: UTF8.self) }

  /// Whether no name goes on after it, as `size` does in `size_limit`.
  var endsName: Bool { !Self.joins(after, by: "_-") }
  var isWholeName: Bool { endsName && !Self.joins(before.reversed(), by: "_-") }
  var isWholePath: Bool {
    !Self.joins(after, by: "_-./") && !Self.joins(before.reversed(), by: "_-./")
  }

  /// Whether it is the folder of the path that the line has.
  var isFolderOfPath: Bool {
    let rest = after.prefix { $0.isAlphanumeric(or: "_-./") }
    return rest.lastIndex(of: UInt8(ascii: "/")) == 0 && !Self.joins(before.reversed(), by: "_-./")
  }

  /// Whether it is in the first name of its line, which in most syntaxes is the key.
  var isKey: Bool {
    before.drop { !$0.isAlphanumeric }.allSatisfy { $0.isAlphanumeric(or: "_-.") }
  }

  /// Whether it is a key that is assigned nothing.
  var isEmptyKey: Bool {
    let rest = String(decoding: after.filter { !$0.isBlank }, as: UTF8.self)
    return isKey && ["=", "=\"\"", "=''", ":\"\"", ":''"].contains(rest)
  }

  /// Whether it is in the value of a password or the like, and that is not a path.
  var isInSecret: Bool {
    let words = before.split(omittingEmptySubsequences: false) { " \t=:\"'".utf8.contains($0) }
    let key = words.dropLast().last { !$0.isEmpty }.map { String(decoding: $0, as: UTF8.self) }
    let name = key?.lowercased() ?? ""
    return words.last?.first != UInt8(ascii: "/")
      && ["password", "passwd", "requirepass", "secret", "token", "key"].contains(
        where: name.hasSuffix)
  }

  /// Whether it follows a character at which the password of a URL ends.
  var followsURLMark: Bool { before.last.map("@/#".utf8.contains) ?? false }

  /// The line with another word in its place.
  func replaced(by word: String) -> String {
    String(decoding: before + word.utf8 + after, as: UTF8.self)
  }

  private static func joins(_ bytes: [UInt8], by marks: String) -> Bool {
    bytes.first { !marks.utf8.contains($0) }?.isAlphanumeric ?? false
  }
}

extension SearchedSettings.Line {
  var location: String { "\(file):\(number)" }

  /// Whether its file lists users with their passwords.
  var isOfAccounts: Bool { ["users", "passwd"].contains(where: file.hasSuffix) }

  /// The word at a 1-based column, unless the line has it twice.
  func word(at column: Int) -> String? {
    let words = Array(text.utf8).split { !$0.isAlphanumeric(or: "_-./") }
    let word = words.first { ($0.startIndex + 1...$0.endIndex).contains(column) }
    return word.map { String(decoding: $0, as: UTF8.self) }.flatMap {
      text.ranges(of: $0).count == 1 ? $0 : nil
    }
  }

  /// The line with a part marked, or all of it.
  func place(_ marked: String? = nil, _ note: String, isWrong: Bool = false) -> Place {
    Place(
      file: file, line: number, text: text, marked: marked ?? text.trimmingBlanks, note: note,
      isWrong: isWrong)
  }
}
