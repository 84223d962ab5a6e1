import Basics

/// The public repository of somebody else's program; its addresses are printed, and never opened.
package struct SourceRepository: Equatable, Sendable {
  /// `https://github.com/grafana/grafana`.
  package let address: String
  /// GitLab has its pages below `/-/`, and another name for the query.
  private let isGitLab: Bool

  /// A label comes from a stranger, so only these hosts are linked.
  private static let hosts: Set<Substring> = ["github.com", "gitlab.com", "codeberg.org"]
  private static let maxNameLength = 100

  /// Reads the address of a repository or of a page in it; nil for any other text.
  package init?(address text: String) {
    let scheme = "https://"
    guard text.hasPrefix(scheme) else { return nil }
    let path = text.dropFirst(scheme.count).prefix { character in !"#?".contains(character) }
    let parts = path.split(separator: "/")
    guard parts.count >= 3, Self.hosts.contains(parts[0]) else { return nil }
    let name = parts[2].hasSuffix(".git") ? parts[2].dropLast(".git".count) : parts[2]
    guard Self.isName(parts[1]), Self.isName(name) else { return nil }
    address = "\(scheme)\(parts[0])/\(parts[1])/\(name)"
    isGitLab = parts[0] == "gitlab.com"
  }

  /// The repository that the file of the image's product names, or else the image's own label.
  package init?(image: String, labels: [String: String]) {
    let products = ImageCatalog.builtIn.products(in: image, atLeast: .listed)
    let name = ImageReference(image).name.lowercased()
    // An image may hold several products, as a proxy that is built on nginx does.
    let product = products.first { product in product.name == name } ?? products.first
    let labelled = labels["org.opencontainers.image.source"].flatMap(Self.init(address:))
    // An image inherits the labels of its base, which then name another program.
    let own = labelled.flatMap { repository in repository.isNamed(like: name) ? repository : nil }
    guard let repository = product?.repository ?? own else { return nil }
    self = repository
  }

  /// The page of its releases.
  package var releases: String { address + (isGitLab ? "/-/releases" : "/releases") }

  /// The page of the issues that have a phrase.
  package func issueSearch(for words: [String]) -> String {
    let plain = words.map { word in word.filter { $0.isASCII && ($0.isLetter || $0.isNumber) } }
    let query = "%22\(plain.joined(separator: "+"))%22"
    return address + (isGitLab ? "/-/issues?state=all&search=" : "/issues?q=") + query
  }

  /// Whether the repository's name is in that of an image, or the reverse: `immich-server`.
  private func isNamed(like image: String) -> Bool {
    guard let name = address.lowercased().lastPathPart, !image.isEmpty else { return false }
    return image.contains(name) || name.contains(image)
  }

  private static func isName(_ text: Substring) -> Bool {
    (1...maxNameLength).contains(text.count) && text.first != "."
      && text.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || "._-".contains($0)) }
  }
}
