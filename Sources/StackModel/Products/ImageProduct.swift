import Basics
package import BuiltInPatterns

/// Recognizes products and versions by the names of images.
package enum ImageProduct {
  /// The product of an image, such as `postgres` for `postgres:18.1-alpine`; nil if it is not
  /// known.
  package static func of(image: String) -> String? {
    let last = nameAndTag(image)
    let name = last.split(separator: ":").first.map { $0.lowercased() } ?? last
    // An exporter, console or module of a product is not the product: `prom/node-exporter:v1`.
    let companions = ["exporter", "console", "admin", "t2v-", "-ui", "commander", "backup"]
    guard !companions.contains(where: { name.contains($0) }) else { return nil }
    return Product.all.first { $0.nameParts.contains { name.contains($0) } }?.family
  }

  /// The texts that only the server's own lines have, where clients repeat its messages.
  package static func logMarks(of product: String) -> [String] {
    Product.all.filter { $0.family == product }.flatMap(\.logMarks)
  }

  /// The folders of a product's own image.
  package static func dataFolders(of product: String) -> [DataFolder] {
    Product.all.filter { $0.family == product }.flatMap { $0.images.sorted() }
      .flatMap(DataCatalog.builtIn.folders(ofImageNamed:))
  }

  /// The version in an image's tag; nil for `latest` and digests.
  package static func version(inImage image: String) -> String? {
    let last = nameAndTag(image)
    let parts = last.split(separator: ":")
    guard parts.count == 2, parts[1].first?.isNumber == true || parts[1].first == "v" else {
      return nil
    }
    return String(parts[1])
  }

  /// An image without its registry, path and digest.
  private static func nameAndTag(_ image: String) -> String {
    let path = image.split(separator: "@").first.map(String.init) ?? image
    return path.lastPathPart ?? path
  }
}
