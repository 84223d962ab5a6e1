import Basics
import EvidenceFiles

/// Unreadable parts of an input that may contain the fault.
enum LeftOut {
  private static let maxNames = 5

  /// One message for each reason, with the number of files and the first names.
  static func problems(of tree: EvidenceTree) -> [String] {
    let skipped = tree.skipped.filter { $0.isLost && mayHoldLogs($0.path) }
    return Dictionary(grouping: skipped, by: \.reason).sorted { $0.key < $1.key }.map {
      reason, group in
      let names = group.map(\.path).sorted()
      let list = names.listed(max: Self.maxNames)
      return names.count == 1
        ? "\(list): not read (\(reason))"
        : "\(names.count) files or folders were not read (\(reason)): \(list)"
    }
  }

  private static let endings: Set<String> = [
    "log", "txt", "out", "err", "json", "jsonl", "ndjson", "csv", "gz", "tgz", "zst", "xz", "bz2",
    "tar", "zip",
  ]
  /// Folders of programs and their libraries.
  private static let foreign: Set<String> = [
    "node_modules", "site-packages", "vendor", "__pycache__", "venv",
  ]

  /// Whether logs may be in a file or folder: in `logs/db.log`, not in `node_modules/.bin/tsc`.
  private static func mayHoldLogs(_ path: String) -> Bool {
    let parts = path.split(separator: "/")
    guard let name = parts.last,
      !parts.contains(where: { $0.hasPrefix(".") || foreign.contains(String($0)) })
    else { return path.isEmpty }
    guard let point = name.lastIndex(of: ".") else { return true }
    let ending = name[name.index(after: point)...]
    return endings.contains(ending.lowercased()) || ending.allSatisfy(\.isNumber)
  }
}
