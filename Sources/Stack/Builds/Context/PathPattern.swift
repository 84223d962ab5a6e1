/// A path with the wildcards of `COPY` and `.dockerignore`: `*`, `?`, `[a-z]` and `**`.
struct PathPattern: Sendable {
  private enum Token: Equatable {
    case byte(UInt8)
    case anyByte
    case byteClass([ClosedRange<UInt8>], isNegated: Bool)
    /// `*`
    case withinName
    /// `**/`, which also matches nothing.
    case folders
    /// `**` at the end.
    case everything
  }

  private var tokens: [Token] = []

  private static let slash = UInt8(ascii: "/")
  private static let maxBytes = 256

  static func hasWildcard(_ text: String) -> Bool { text.contains(where: "*?[".contains) }

  /// `crossesFolders` is false for `COPY`, where `**` is the same as `*`.
  init(_ text: String, crossesFolders: Bool) {
    var rest = Array(text.utf8).prefix(Self.maxBytes)
    while let byte = rest.popFirst() {
      switch Unicode.Scalar(byte) {
      case "*" where crossesFolders && rest.first == byte:
        rest = rest.dropFirst().trimmingPrefix([Self.slash])
        tokens.append(rest.isEmpty ? .everything : .folders)
      case "*": tokens.append(.withinName)
      case "?": tokens.append(.anyByte)
      case "[": tokens.append(Self.takeClass(from: &rest))
      case "\\": tokens.append(.byte(rest.popFirst() ?? byte))
      default: tokens.append(.byte(byte))
      }
    }
    // Docker takes `**.log` for any path with that ending.
    if tokens.first == .folders, !text.hasPrefix("**/"),
      !Self.hasWildcard(String(text.dropFirst(2)))
    {
      tokens[0] = .everything
    }
  }

  private static func takeClass(from rest: inout ArraySlice<UInt8>) -> Token {
    let isNegated = rest.first == UInt8(ascii: "^")
    if isNegated { rest.removeFirst() }
    var ranges: [ClosedRange<UInt8>] = []
    while let low = rest.popFirst(), low != UInt8(ascii: "]") {
      var high = low
      if rest.first == UInt8(ascii: "-") {
        rest.removeFirst()
        high = max(low, rest.popFirst() ?? low)
      }
      ranges.append(low...high)
    }
    return .byteClass(ranges, isNegated: isNegated)
  }

  /// The length of the path, or of the folder above it, that matches; nil if none does.
  ///
  /// - Complexity: O(n·m), without backtracking.
  func matchedLength(of path: [UInt8]) -> Int? {
    if case .byte(let first)? = tokens.first, path.first != first { return nil }
    var positions = [0]
    for token in tokens {
      positions = Self.advance(positions, by: token, in: path)
      if positions.isEmpty { return nil }
    }
    return positions.first { end in end == path.count || path[end] == Self.slash }
  }

  /// The sorted positions at which a token can end.
  private static func advance(_ starts: [Int], by token: Token, in path: [UInt8]) -> [Int] {
    func taking(_ fits: (UInt8) -> Bool) -> [Int] {
      starts.compactMap { start in start < path.count && fits(path[start]) ? start + 1 : nil }
    }
    switch token {
    case .byte(let wanted): return taking { byte in byte == wanted }
    case .anyByte: return taking { byte in byte != slash }
    case .byteClass(let ranges, let isNegated):
      return taking { byte in ranges.contains { range in range.contains(byte) } != isNegated }
    case .everything: return Array(starts[0]...path.count)
    case .folders:
      let slashes = path[starts[0]...].indices.filter { index in path[index] == slash }
      return Set(starts + slashes.map { index in index + 1 }).sorted()
    case .withinName:
      var ends: [Int] = []
      for start in starts where start > ends.last ?? -1 {
        ends += start...(path[start...].firstIndex(of: slash) ?? path.count)
      }
      return ends
    }
  }
}
