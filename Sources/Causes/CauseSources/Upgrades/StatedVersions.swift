import Basics
import Findings

/// The two versions in an error: the one that runs, and the one that data or a peer needs.
struct StatedVersions {
  let running: String
  let needed: String
  let needsNewer: Bool
  /// Whether stored data has the needed version.
  let isOfData: Bool
  /// The words of the error in lower case.
  let words: [String]

  private static let ofData: Set<String> = [
    "data", "database", "created", "initialized", "written",
  ]
  private static let ofNeed: Set<String> = [
    "requires", "required", "minimum", "least", "needs", "use",
  ]

  /// Nil unless the words before exactly one of two versions say that it is needed.
  init?(in error: String) {
    let words = error.prefix(1000).lowercased().split { !$0.isAlphanumeric(or: ".:") }
      .map { String($0.trimming(while: ".:".contains)) }
    let found = words.indices.filter { index in
      let parts = words[index].trimmingPrefix("v").split(separator: ".")
      // A single number may be a count, and four an address.
      let isCalledVersion = words[..<index].suffix(parts.count == 1 ? 1 : 4).contains("version")
      return parts.allSatisfy { Int($0) != nil } && !parts.isEmpty
        && ((2...3).contains(parts.count) || isCalledVersion)
    }.distinct { words[$0] }
    guard found.count == 2, words.contains("version") else { return nil }
    let leads = [words[..<found[0]].suffix(5), words[found[0]..<found[1]].suffix(5)]
    let wanted = leads.indices.filter {
      !Self.ofData.union(Self.ofNeed).isDisjoint(with: leads[$0])
    }
    guard wanted.count == 1 else { return nil }
    (needed, running) = (words[found[wanted[0]]], words[found[1 - wanted[0]]])
    guard let old = SoftwareVersion(running), let new = SoftwareVersion(needed) else { return nil }
    (self.words, needsNewer) = (words, new > old)
    isOfData = Self.ofNeed.isDisjoint(with: leads[wanted[0]])
  }

  /// Whether an image's tag is the running version, or the start of it.
  func isRunning(_ image: ImageReference) -> Bool {
    guard let tag = image.version?.trimmingPrefix("v").prefix(while: { $0 != "-" }) else {
      return false
    }
    return (running.trimmingPrefix("v") + ".").hasPrefix(tag + ".")
  }
}
