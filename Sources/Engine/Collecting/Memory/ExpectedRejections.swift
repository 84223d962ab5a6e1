import Failures
import Findings
import Intake

/// Responses such as 401, 403 or 429 that a change was meant to cause, while other requests succeed.
struct ExpectedRejections {
  let status: Int
  /// The refused requests, and the lines that the program logs with each of them.
  let lines: [TailLine]

  /// The prefixes of the setting names that cause each status.
  private static let keywords: [Int: [String]] = [
    401: ["auth", "basicauth"], 403: ["deny"], 429: ["limit", "ratelimit", "throttl"],
  ]

  /// Nil if the log has no such refusal, or no success after the first one.
  init?(of change: Difference.Change, in log: [TailLine]) {
    guard change.mistake == nil else { return nil }
    let recent = log.filter { $0.time >= change.effective }
    let words = change.words(isAdded: true).subtracting(change.words(isAdded: false))
      .flatMap { $0.split(separator: "_") }
    let isRemoval = !change.shown.lines.contains(where: \.isAdded)
    let removedPaths = isRemoval ? change.shown.lines.compactMap { Self.path(in: $0.text) } : []
    let refused = recent.filter { line in
      guard let status = line.status, WorkOutcome(status: status).isClientError else {
        return false
      }
      if line.response == .notFound {
        return line.path.map { removedPaths.contains($0[...]) } ?? false
      }
      return words.contains { word in
        word == "\(status)" || Self.keywords[status, default: []].contains { word.hasPrefix($0) }
      }
    }
    guard let first = refused.first, let status = first.status,
      recent.contains(where: { $0.isSuccess && $0.time > first.time })
    else { return nil }
    let paths = Set(refused.compactMap { Self.path(in: $0.text) })
    let others = Dictionary(grouping: recent.filter { $0.status == nil }, by: \.kind).values
    let companions = others.filter { same in
      same.allSatisfy { line in
        refused.contains { abs($0.time.seconds(since: line.time)) < 1 }
          && Self.path(in: line.text).map(paths.contains) == true
      }
    }
    (self.status, lines) = (status, refused + companions.joined())
  }

  private static func path(in text: String) -> Substring? {
    text.split { " \"'`?=".contains($0) }.first { $0.hasPrefix("/") }
  }
}
