import Basics
import Matching

/// A line in which a program states its own version: `Starting shop v2.1.0`.
struct VersionBanner {
  /// The words before the version, which are the same in each run.
  private let wording: [String]
  private let version: String

  private static let maxLength = 240
  private static let maxBanners = 200

  /// The words of lines that state the version of something else.
  private static let foreign: Set<String> = [
    "available", "new", "latest", "client", "peer", "agent", "schema", "migration", "migrating",
    "http", "plugin",
  ]

  private init?(_ line: ArraySlice<UInt8>, program: String) {
    let parts = line.split { !$0.isAlphanumeric && $0 != UInt8(ascii: ".") }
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

  /// The last lines in which a number with a dot follows the program's name or the word "version".
  private static func candidates(in log: [UInt8], program: String) -> [ArraySlice<UInt8>] {
    let words: [[UInt8]] = [Array(program.utf8), Array("version".utf8)]
    var starts: Set<Int> = []
    log.withUnsafeBytes { bytes in
      LiteralScanner(words, isFolding: true).scan(bytes) { hit in
        let rest = log[hit.offset...].dropFirst(words[hit.literal].count).prefix(12)
        let number = rest.drop { !$0.isAlphanumeric || $0.folded == UInt8(ascii: "v") }
        guard number.drop(while: \.isDigit).first == UInt8(ascii: "."),
          case let before = log[..<hit.offset].suffix(maxLength),
          let end = before.lastIndex(of: 0x0A) ?? (before.startIndex == 0 ? -1 : nil)
        else { return }
        starts.insert(end + 1)
      }
    }
    return starts.sorted().suffix(maxBanners).map {
      log[$0...].prefix(maxLength).prefix { $0 != 0x0A }
    }
  }

  /// The last change of version in a log, with the offset of the new version's first banner.
  static func lastChange(in log: [UInt8], program: String)
    -> (from: String, to: String, offset: Int)?
  {
    var versions: [[String]: [String]] = [:]
    var change: (from: String, to: String, offset: Int)?
    for line in candidates(in: log, program: program) {
      guard let banner = VersionBanner(line, program: program),
        banner.wording.contains(where: [program, "starting"].contains),
        case let seen = versions[banner.wording] ?? [], seen.last != banner.version
      else { continue }
      // Versions that alternate belong to several parts of the program.
      guard !seen.contains(banner.version) else { return nil }
      versions[banner.wording] = seen + [banner.version]
      if let former = seen.last { change = (former, banner.version, line.startIndex) }
    }
    return change
  }
}
