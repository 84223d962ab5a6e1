import Basics
import Failures
import Findings

/// One of the last lines of a container's log.
struct TailLine {
  let time: Timestamp
  let kind: UInt64
  /// The status of a request.
  let status: Int?
  private let bytes: ArraySlice<UInt8>

  private static let maxLines = 1000
  private static let maxBytes = 256 << 10
  private static let calendarWords: Set<ArraySlice<UInt8>> = Set(
    "Mon Tue Wed Thu Fri Sat Sun Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec AM PM"
      .split(separator: " ").map { ArraySlice($0.utf8) })
  private static let complaints: Set<Substring> = Set(
    """
    error err fail failed failure fatal severe warn warning wrn cannot unable denied refused reject \
    rejected invalid unknown unrecognized unauthorized forbidden incorrect missing undefined \
    unsupported exception ignored ignoring
    """.split(separator: " "))
  private static let phrases = [
    "not found", "no such", "could not", "n't ", "does not", "not authori", "not allowed",
    "not permitted", "mismatch",
  ]

  var text: String { String(decoding: bytes, as: UTF8.self) }
  var isSuccess: Bool { status.map { $0 < 400 } ?? false }

  /// A hash of its request's path with its ids, which `kind` leaves out; nil for a path without one.
  var exactPath: UInt64? {
    guard status != nil, let path = bytes.withUnsafeBytes(LineKind.path),
      path.contains(where: \.isDigit)
    else { return nil }
    return path.reduce(FNV.offsetBasis) { FNV.combine($0, UInt64($1)) }
  }

  /// Whether its words report trouble; a debug line, or a counter such as `failed=0`, does not.
  var isComplaint: Bool {
    guard status == nil else { return false }
    let text = self.text.lowercased()
    let words = text.split { !$0.isLetter && !$0.isNumber && !"_-/".contains($0) }
    let level = words.first { $0 == "debug" || $0 == "dbg" || Self.complaints.contains($0) }
    guard level.map(Self.complaints.contains) ?? true else { return false }
    return Self.phrases.contains { text.contains($0) }
      || words.indices.contains { index in
        Self.complaints.contains(words[index]) && (index == 0 || words[index - 1] != "0")
          && !["0", "false", "null", "nil", "none", "log"].contains(
            words.dropFirst(index + 1).first ?? "")
      }
  }

  /// The end of a log in which each line begins with the engine's time.
  static func all(in log: [UInt8]) -> [TailLine] {
    log.suffix(maxBytes).split(separator: 0x0A).suffix(maxLines).compactMap { line in
      let stamp = line.prefix(40).prefix { $0 != 0x20 }
      guard let time = Timestamp(rfc3339: String(decoding: stamp, as: UTF8.self)) else {
        return nil
      }
      let bytes = line.dropFirst(stamp.count + 1).prefix(2000)
      var kind = bytes.withUnsafeBytes(LineKind.init)
      if kind.status == nil {
        // The date would make a new kind each day, and so would the names late in a long line.
        let words = bytes.prefix(240).split { !$0.isLetter && !$0.isDigit }
          .filter { $0.allSatisfy(\.isLetter) && !calendarWords.contains($0) }
        kind = Array(words.prefix(12).joined(separator: [0x20])).withUnsafeBytes(LineKind.init)
      }
      return TailLine(time: time, kind: kind.id, status: kind.status, bytes: bytes)
    }
  }
}
