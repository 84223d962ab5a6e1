package import Findings

/// What one product says when it is well, when it refuses, and what is only noise.
package struct ProductKnowledge: Equatable, Sendable {
  /// A line with which the product refuses to work.
  package struct Refusal: Equatable, Sendable {
    package var product: String
    package var says: [String]
    package var failureClass: FailureClass
    /// What it is about: a literal, or the name of a place of the wording in braces.
    package var object: String?
    package var means: String
    package var fix: String
  }

  /// Where the product keeps its data, and whom the folder must belong to.
  package struct DataFolder: Equatable, Sendable {
    package var path: String
    package var owner: String?
  }

  package var name: String
  /// Names of images without tags.
  package var images: [String]
  package var ready: [String]
  package var refusals: [Refusal]
  package var harmless: [String]
  package var data: [DataFolder]

  /// Whether an image, as compose or the engine name it, is one of this product.
  package func isMade(from image: String) -> Bool {
    let name = Self.withoutTag(image)
    return images.contains { known in
      let known = known.lowercased()
      return name == known || name.hasSuffix("/" + known)
    }
  }

  /// `docker.io/library/postgres:17@sha256:…` is `postgres`.
  static func withoutTag(_ image: String) -> String {
    var name = Substring(image.lowercased())
    if let digest = name.firstIndex(of: "@") { name = name[..<digest] }
    let last = name.lastIndex(of: "/") ?? name.startIndex
    if let tag = name[last...].firstIndex(of: ":") { name = name[..<tag] }
    for prefix in ["docker.io/", "library/"] where name.hasPrefix(prefix) {
      name = name.dropFirst(prefix.count)
    }
    return String(name)
  }
}

extension FailureKnowledge {
  /// Where the products of an image keep their data.
  package func dataPaths(ofImage image: String) -> [String] {
    products.filter { $0.isMade(from: image) }.flatMap { $0.data.map(\.path) }
  }
}
