/// A key binding of the watch screen.
package enum WatchKey: Equatable, Sendable {
  case up, down, pageUp, pageDown, home, end, open, back, next, previous, report, help, quit

  /// Reads what a terminal sends; unknown keys are left out.
  package static func all(in bytes: some Sequence<UInt8>) -> [WatchKey] {
    var keys: [WatchKey] = []
    var rest = Array(bytes)[...]
    while let first = rest.first {
      if first == 0x1B, let known = sequences.first(where: { rest.starts(with: $0.bytes) }) {
        keys.append(known.key)
        rest = rest.dropFirst(known.bytes.count)
        continue
      }
      if first == 0x1B, rest.count > 1, rest.dropFirst().first == UInt8(ascii: "[") {
        // An unknown sequence ends with a letter or `~`.
        let end = rest.dropFirst(2).firstIndex { $0 >= 0x40 } ?? rest.endIndex - 1
        rest = rest[(end + 1)...]
        continue
      }
      if let key = letters[first] { keys.append(key) }
      rest = rest.dropFirst()
    }
    return keys
  }

  private static let letters: [UInt8: WatchKey] = [
    UInt8(ascii: "k"): .up, UInt8(ascii: "j"): .down, UInt8(ascii: "q"): .quit,
    UInt8(ascii: "r"): .report, UInt8(ascii: "n"): .next, UInt8(ascii: "p"): .previous,
    UInt8(ascii: "l"): .open, UInt8(ascii: "h"): .back, UInt8(ascii: "g"): .home,
    UInt8(ascii: "G"): .end, UInt8(ascii: "b"): .pageUp, UInt8(ascii: " "): .pageDown,
    0x0D: .open, 0x0A: .open, 0x1B: .back, 0x7F: .back, 0x03: .quit, 0x04: .pageDown,
    0x15: .pageUp, UInt8(ascii: "?"): .help,
  ]

  /// Cursor keys as terminals send them in both of their modes (ECMA-48, xterm's control sequences).
  private static let sequences: [(bytes: [UInt8], key: WatchKey)] = [
    ("[A", WatchKey.up), ("OA", .up), ("[B", .down), ("OB", .down), ("[C", .open), ("OC", .open),
    ("[D", .back), ("OD", .back), ("[5~", .pageUp), ("[6~", .pageDown), ("[H", .home),
    ("OH", .home), ("[1~", .home), ("[F", .end), ("OF", .end), ("[4~", .end),
  ].map { ([0x1B] + Array($0.0.utf8), $0.1) }
}
