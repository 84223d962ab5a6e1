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
    /// The versions of the product that the advice is for; nil for all.
    package var versions: VersionRange?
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

  /// Whether the advice of a refusal applies to a service that runs these images.
  ///
  /// Only tags of the product's main image and its mirrors are product versions: `cp-kafka:7.6` is
  /// Kafka 3.6. Advice applies unless such a tag rules it out.
  func applies(_ refusal: Refusal, to serviceImages: [String]) -> Bool {
    guard let range = refusal.versions, let main = images.first?.split(separator: "/").last else {
      return true
    }
    let own = serviceImages.filter { Self.withoutTag($0).split(separator: "/").last == main }
    return own.isEmpty || own.contains { Self.tag(of: $0, mayBeIn: range) }
  }

  /// A short tag such as `8` floats over all 8.x, and a suffix such as `-alpine` is no pre-release.
  private static func tag(of image: String, mayBeIn range: VersionRange) -> Bool {
    let name = image.prefix { $0 != "@" }.split(separator: "/").last ?? ""
    let tag = String(name.drop { $0 != ":" }.dropFirst().prefix { $0 != "-" })
    return range.admits(tag) || range.admits(tag + ".9999")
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
