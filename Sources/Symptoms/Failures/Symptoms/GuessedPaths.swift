import Findings
import Health

/// The unknown paths that a scanner has tried on a site which serves its other requests.
///
/// A web server logs a missing file for each of them.
struct GuessedPaths {
  private let paths: Set<Substring>

  /// Fewer unknown paths may be the broken links of the site itself.
  private static let minPaths = 8
  /// A browser asks for such files because a page of the site names them.
  private static let assetEndings = [
    ".css", ".js", ".mjs", ".map", ".png", ".jpg", ".jpeg", ".gif", ".svg", ".webp", ".woff",
    ".woff2",
  ]

  init(_ activity: Activity) {
    let served = Set(activity.routes.filter { route in route.successes > 0 }.map(\.text))
    let guessed = activity.routes.filter { route in
      route.responses.first?.kind == .notFound && route.refusals.count < HealthPolicy.minRepeats
        && !served.contains(route.text) && !Self.assetEndings.contains(where: route.text.hasSuffix)
    }
    let start = guessed.compactMap(\.refusals.kept.first?.first.record).min() ?? 0
    let servedSince = activity.lastRequests.successes.count { success in success.record > start }
    let isScan = guessed.count >= Self.minPaths && servedSince >= HealthPolicy.minRepeats
    paths = isScan ? Set(guessed.compactMap { route in route.text.split(separator: " ").last }) : []
  }

  /// Whether a line names one of them.
  func areNamed(in line: String) -> Bool {
    guard !paths.isEmpty else { return false }
    let words = line.split { character in " \"?,".contains(character) }
    return words.contains(where: paths.contains)
  }
}
