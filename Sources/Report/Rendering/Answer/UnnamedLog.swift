import Findings

/// Calls the writer of a pipe without prefixes "the container"; its name in JSON stays `stdin`.
struct UnnamedLog {
  private let isPresent: Bool

  private static let name = "stdin"

  init(among services: [ServiceStatus]) { isPresent = services.contains { $0.name == Self.name } }

  /// Replaces only the first such word, since a quoted line may follow it.
  func named(in sentence: String) -> String {
    var words = sentence.split(separator: " ", omittingEmptySubsequences: false).map(String.init)
    let forms = ["", ":", "."].map { Self.name + $0 }
    guard isPresent, let index = words.firstIndex(where: forms.contains) else { return sentence }
    words[index] = "the container" + String(words[index].dropFirst(Self.name.count))
    return words.joined(separator: " ")
  }

  func named(in fault: Fault) -> Fault {
    var result = fault
    result.headline = named(in: fault.headline)
    result.facts = fault.facts.map { $0.hasPrefix(Self.name) ? named(in: $0) : $0 }
    return result
  }
}
