import Basics
import BuiltInPatterns
import Findings

extension ProductFacts {
  /// Whether a service that runs these images may have a version within a range.
  ///
  /// Only tags of the product's main image and its mirrors are product versions: `cp-kafka:7.6` is
  /// Kafka 3.6.
  func mayRun(_ range: VersionRange, in serviceImages: [String]) -> Bool {
    guard let main = images.first?.lastPathPart else { return true }
    let own = serviceImages.map(ImageReference.init).filter { $0.name.lowercased() == main }
    return own.isEmpty || own.contains { Self.tag(of: $0, mayBeIn: range) }
  }

  /// A short tag such as `8` floats over all 8.x, and a suffix such as `-alpine` is no pre-release.
  private static func tag(of image: ImageReference, mayBeIn range: VersionRange) -> Bool {
    let tag = String((image.tag ?? "").prefix { $0 != "-" })
    return range.admits(tag) || range.admits(tag + ".9999")
  }
}
