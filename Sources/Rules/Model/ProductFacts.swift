package import BuiltInPatterns
import Findings

/// The images of a product and the folders in which it keeps its data.
package struct ProductFacts: Equatable, Sendable {
  package var name: String
  /// Names of images without tags, in lower case.
  package var images: [String]
  package var data: [DataFolder]

  /// Whether an image, named without its tag, is one of this product or a mirror of one.
  func has(image name: String) -> Bool {
    images.contains { DataCatalog.isImage(name, $0) }
  }

  /// Whether a service that runs these images may have a version within a range.
  ///
  /// Only tags of the product's main image and its mirrors are product versions: `cp-kafka:7.6` is
  /// Kafka 3.6.
  func mayRun(_ range: VersionRange, in serviceImages: [String]) -> Bool {
    guard let main = images.first?.split(separator: "/").last else { return true }
    let own = serviceImages.filter { DataCatalog.withoutTag($0).split(separator: "/").last == main }
    return own.isEmpty || own.contains { Self.tag(of: $0, mayBeIn: range) }
  }

  /// A short tag such as `8` floats over all 8.x, and a suffix such as `-alpine` is no pre-release.
  private static func tag(of image: String, mayBeIn range: VersionRange) -> Bool {
    let name = image.prefix { $0 != "@" }.split(separator: "/").last ?? ""
    let tag = String(name.drop { $0 != ":" }.dropFirst().prefix { $0 != "-" })
    return range.admits(tag) || range.admits(tag + ".9999")
  }
}
