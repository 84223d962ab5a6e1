import Basics

/// A line in which a program states its own version: `Starting shop v2.1.0`.
struct VersionBanner {
  /// The words before the version, which are the same in each run.
  private let wording: [String]
  private let version: String

  /// The words of lines that state the version of something else.
  private static let foreign: Set<String> = [
    "available", "new", "latest", "client", "peer", "agent", "schema", "migration", "migrating",
    "http", "plugin",
  ]

  private init?(_ line: ArraySlice<UInt8>, program: String) {
    let parts = line.prefix(240).split { !$0.isAlphanumeric && $0 != UInt8(ascii: ".") }
    func has(_ word: String) -> Bool {
      parts.contains {
        $0.count == word.utf8.count && $0.elementsEqual(word.utf8) { $0.folded == $1 }
      }
    }
    // Most lines end here, before any string is made of them.
    guard has(program) || has("starting") else { return nil }
    let words = parts.map { String(decoding: $0.map(\.folded), as: UTF8.self) }
    let index = words.indices.dropFirst().first { index in
      let numbers = words[index].trimmingPrefix("v").split(separator: ".")
      return ["version", program].contains(words[index - 1]) && (2...3).contains(numbers.count)
        && numbers.allSatisfy { $0.allSatisfy(\.isNumber) }
    }
    guard let index, Self.foreign.subtracting([program]).isDisjoint(with: words) else { return nil }
    wording = words[..<index].suffix(3).filter { $0.allSatisfy(\.isLetter) }
    version = String(words[index].trimming { !$0.isNumber })
  }

  /// The last change of version in a log, with the index of the new version's first banner.
  static func lastChange(in lines: [ArraySlice<UInt8>], program: String)
    -> (from: String, to: String, index: Int)?
  {
    var versions: [[String]: [String]] = [:]
    var change: (from: String, to: String, index: Int)?
    for (index, line) in lines.enumerated() {
      guard let banner = VersionBanner(line, program: program),
        banner.wording.contains(where: [program, "starting"].contains),
        case let seen = versions[banner.wording] ?? [], seen.last != banner.version
      else { continue }
      // Versions that alternate belong to several parts of the program.
      guard !seen.contains(banner.version) else { return nil }
      versions[banner.wording] = seen + [banner.version]
      if let former = seen.last { change = (former, banner.version, index) }
    }
    return change
  }
}
