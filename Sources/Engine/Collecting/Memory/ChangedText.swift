import Findings
import Redaction

/// The two versions of some lines, and what their words alone say about the change.
struct ChangedText {
  let former: String
  let present: String

  // MARK: Mistakes

  /// The two spellings of the one word that differs by a letter.
  ///
  /// Words that differ at an end are two words: `http` and `https`, `kib` and `mib`.
  var spellings: (former: Substring, present: Substring)? {
    guard former.filter({ !$0.isLetter }) == present.filter({ !$0.isLetter }) else { return nil }
    let (before, after) = (former.split { !$0.isLetter }, present.split { !$0.isLetter })
    let pairs = zip(before, after).filter { $0 != $1 }
    guard before.count == after.count, pairs.count == 1, let (old, new) = pairs.first,
      old.count >= 3, Spelling.distance(String(old), String(new)) == 1
    else { return nil }
    let hasSameEnds =
      old.first == new.first && old.last == new.last && !old.hasPrefix(new) && !new.hasPrefix(old)
    return hasSameEnds || old.sorted() == new.sorted() ? (old, new) : nil
  }

  /// Whether only blanks and one bracket, quote or separator differ.
  var isSyntaxOnly: Bool {
    let texts = [former, present].map { $0.filter { !$0.isWhitespace } }
      .sorted { $0.count < $1.count }
    let rest = texts[1].dropFirst(zip(texts[0], texts[1]).prefix { $0 == $1 }.count)
    guard let mark = rest.first else { return true }
    // A leading semicolon begins a comment.
    return texts[1][..<rest.startIndex] + rest.dropFirst() == texts[0]
      && ";,:\"'()[]{}<>".contains(mark) && !texts[1].hasPrefix(";")
  }

  // MARK: Keys

  /// The changed words that look like keys; a single value that replaces a key counts as one.
  var keys: [String] {
    let (old, new) = (Set(Self.values(in: former)), Set(Self.values(in: present)))
    let changed = old.symmetricDifference(new).map(String.init).sorted()
    let keys = changed.filter(Redactor.mayBeKey)
    return !keys.isEmpty && changed.count == 2 && old.count == new.count ? changed : keys
  }

  /// The words of some lines that may be the value of a key.
  static func values(in text: String) -> [Substring] {
    let lines = text.split(whereSeparator: \.isNewline).filter { !$0.contains("image:") }
    // The first word of a line names the setting. In a URL, the host is no part of the password.
    return lines.flatMap { line in
      let separators = " \t\"'=:,;()[]{}<>" + (line.contains("://") ? "@" : "")
      return line.split { separators.contains($0) }.dropFirst()
    }
  }

  // MARK: Data

  private static let storeWords = [
    "db", "database", "schema", "bucket", "keyspace", "collection", "data", "storage", "store",
    "upload", "uploads", "postgres", "pg", "mysql", "mongo", "redis", "sqlite",
  ]
  private static let placeWords = [
    "", "name", "dir", "directory", "path", "root", "file", "filename", "host", "prefix",
  ]
  /// How the name of a setting ends that says where data is: `DB_NAME`, `datadir`.
  private static let dataKeys: [String] = storeWords.flatMap { store in
    placeWords.map { store + $0 }
  }
  private static let dataSchemes = ["postgres", "mysql", "maria", "mongo", "redis", "sql", "s3"]

  /// Whether the two versions name different databases, buckets or data folders.
  var pointsToOtherData: Bool { Self.dataPlaces(in: former) != Self.dataPlaces(in: present) }

  private static func dataPlaces(in text: String) -> [String] {
    text.split(whereSeparator: \.isNewline).flatMap { line -> [String] in
      let words: [Substring] = line.split { character in " \t\"'=,;[]>".contains(character) }
      let keys: [Substring] = [""] + words
      return zip(keys, words).compactMap { key, value in dataPlace(value, after: key) }
    }
  }

  private static func dataPlace(_ value: Substring, after key: Substring) -> String? {
    if let mark = value.firstRange(of: "://") {
      let scheme: Substring = value[..<mark.lowerBound]
      guard dataSchemes.contains(where: { known in scheme.contains(known) }) else { return nil }
      // The login, the port and the options lead to the same data.
      let address: Substring = value[mark.upperBound...].split(separator: "@").last ?? ""
      let host: Substring = address.prefix { character in !":/?".contains(character) }
      let pathAndQuery: Substring = address.drop { character in character != "/" }
      let path: Substring = pathAndQuery.prefix { character in character != "?" }
      return "\(host)\(path)"
    }
    guard !key.contains("/"), !value.hasPrefix("-") else { return nil }
    let name: String = key.lowercased().filter(\.isLetter)
    let isDataKey: Bool = name == "dir" || dataKeys.contains(where: name.hasSuffix)
    return isDataKey ? String(value) : nil
  }
}
