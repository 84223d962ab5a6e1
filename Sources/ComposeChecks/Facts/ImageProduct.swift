/// Which product an image is, by its name.
package enum ImageProduct {
  /// The product of an image name; nil for anything that is not known.
  package static func of(image: String) -> String? {
    let path = image.split(separator: "@").first.map(String.init) ?? image
    let last = path.split(separator: "/").last.map(String.init) ?? path
    let name = last.split(separator: ":").first.map { $0.lowercased() } ?? last
    // An exporter, console or module of a product is not the product.
    let companions = ["exporter", "console", "admin", "t2v-", "-ui", "commander", "backup"]
    guard !companions.contains(where: { name.contains($0) }) else { return nil }
    return Product.all.first { $0.nameParts.contains { name.contains($0) } }?.family
  }

  /// What only the server's own lines have, for a product whose clients repeat its messages.
  package static func logMarks(of product: String) -> [String] {
    Product.all.filter { $0.family == product }.flatMap(\.logMarks)
  }

  /// The version in an image's tag; nil for `latest` and digests.
  package static func version(inImage image: String) -> String? {
    let path = image.split(separator: "@").first.map(String.init) ?? image
    let last = path.split(separator: "/").last.map(String.init) ?? path
    let parts = last.split(separator: ":")
    guard parts.count == 2, parts[1].first?.isNumber == true || parts[1].first == "v" else {
      return nil
    }
    return String(parts[1])
  }
}
