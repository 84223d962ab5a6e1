import Basics
import BuiltInPatterns
import Platform

/// Finds the handler of a route, whose path is often divided between a router's prefix and the handler.
package struct RouteSearch {
  private let sources: ProjectSources

  private static let declaring = BuiltInPatterns.sourceWords("routing")
  private static let maxParts = 4
  private static let maxLinesOfFile = 20

  package init(_ sources: ProjectSources) { self.sources = sources }

  /// The path of the first request that some lines show as failed, or that a message names.
  package static func path(in lines: [String]) -> String? {
    lines.firstResult { line in
      let words = line.prefix(600).split(whereSeparator: " \"".contains)
      let marks: [Substring] =
        words.contains("500") ? ["GET", "POST", "PUT", "PATCH", "DELETE"] : ["resource"]
      let pair = zip(words, words.dropFirst()).first { mark, path in
        marks.contains(mark) && path.contains("/")
      }
      return pair.map { _, path in String(path) }
    }
  }

  /// The declaration of the route's last known part, in the file that has most of its parts.
  package func handler(of route: String) -> Lead? {
    let path = (route.split(separator: " ").last ?? "").prefix { character in
      !"?.".contains(character)
    }
    let named = path.split(separator: "/").map(String.init).filter { part in
      part.count > 2 && part != "api"
        && part.allSatisfy { character in character.isLetter || "-_".contains(character) }
    }
    let parts = Array(named.suffix(Self.maxParts))
    let ranked = sources.searched.compactMap { file, text -> (lead: Lead, rank: Int)? in
      let found = parts.map { part in Self.declarations(of: part, in: text) }
      guard let deepest = found.lastIndex(where: { lines in !lines.isEmpty }),
        sources.isInScope(file), !ProjectSources.isTest(file)
      else { return nil }
      let name = file.lowercased().replacing("_", with: "-")
      let known = zip(parts, found).count { part, lines in !lines.isEmpty || name.contains(part) }
      let isOnly = deepest == parts.count - 1 && found[deepest].count == 1
      let lead = Lead(
        kind: .route, file: file, line: found[deepest].first, word: "/" + parts[deepest],
        isDistinct: isOnly)
      return (lead, known * Self.maxParts + deepest)
    }
    let best = ranked.map(\.rank).max()
    let leads = ranked.filter { file in file.rank == best }.map(\.lead)
    var handler = leads.first
    if leads.count > 1 { handler?.isDistinct = false }
    return handler
  }

  private static func declarations(of part: String, in text: String) -> [Int] {
    text.lines(containing: "/" + part, limit: maxLinesOfFile).filter { _, line in
      line.utf8.count < 400 && declaring.contains(where: line.containsBytes)
        && ["\"", "'", "/"].contains { end in line.containsBytes(of: "/\(part)\(end)") }
    }.map(\.number)
  }
}
