/// Finds the lines of a limit that apply to a request, in files with blocks such as `location /a {`.
struct LimitScope {
  let lines: [SettingLine]

  /// The innermost of some limits around a path; all that may apply where a pattern decides.
  func limits(_ all: [SettingLine], for path: String) -> [SettingLine] {
    var byPattern: [SettingLine] = []
    var ranked: [(line: SettingLine, rank: Int)] = []
    for line in all {
      let heads = blocks(around: line)
      let location = heads.last { $0.first == "location" } ?? []
      let prefix = location.last ?? ""
      if location.contains(where: { $0.hasPrefix("~") || $0.hasPrefix("@") }) {
        byPattern.append(line)
      } else if location.contains("=") ? path == prefix : path.hasPrefix(prefix) {
        ranked.append((line, heads.count { $0.first != "http" } + prefix.count))
      }
    }
    let innermost = ranked.map(\.rank).max()
    return ranked.filter { $0.rank == innermost }.map(\.line) + byPattern
  }

  /// The words before the brace of each block that holds a line, the outermost first.
  private func blocks(around line: SettingLine) -> [[Substring]] {
    var heads: [[Substring]] = []
    for above in lines where above.file == line.file && above.number <= line.number {
      let parts = above.text.split(separator: "{", omittingEmptySubsequences: false)
      heads += parts.dropLast().map { $0.split(whereSeparator: \.isWhitespace) }
      if above.number < line.number { heads = heads.dropLast(above.text.count { $0 == "}" }) }
    }
    return heads
  }
}
