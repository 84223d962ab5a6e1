import BuiltInPatterns
package import Findings

/// The search for a response that a server gives because its configuration says so.
extension PlaceSearch {
  private static let directives: Set<String> = Set(BuiltInPatterns.words("blame/answering"))

  /// The only line of the service's settings that answers with a status, such as `return 444;`.
  package func place(answeringWith status: Int) -> Place? {
    let hits = index.hits(of: String(status)).filter { hit in
      let before = hit.line.text.utf8.prefix(hit.bytes.lowerBound)
      let words = String(decoding: before, as: UTF8.self).split(whereSeparator: \.isWhitespace)
      return hit.line.owner == .service && !hit.line.isComment && hit.isWholeName
        && Self.directives.contains(words.last?.lowercased() ?? "")
    }
    guard hits.count == 1, let hit = hits.first else { return nil }
    return hit.line.place(hit.text, "requests that reach this line get \(status)")
  }
}
