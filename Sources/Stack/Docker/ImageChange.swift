import Basics

/// Whether a change of image goes back in version, as far as the two names tell.
package enum ImageChange: Sendable {
  case older
  /// From a tag that moves, such as `latest`, to a fixed version.
  case possiblyOlder
  /// A newer version, the same one, or another program.
  case other

  package init(from old: String, to new: String) {
    let (old, new) = (ImageReference(old), ImageReference(new))
    let (before, after) = (Self.version(of: old), Self.version(of: new))
    // The namespace may differ: one program comes from several registries.
    if old.name != new.name {
      self = .other
    } else if let (first, second) = zip(before, after).first(where: { $0 != $1 }) {
      self = second < first ? .older : .other
    } else {
      self = before.count < after.count ? .possiblyOlder : .other
    }
  }

  /// The first run of numbers in a tag: `15.2-alpine3.20`, `pg16`, `RELEASE.2024-05-10T01`.
  private static func version(of image: ImageReference) -> [Int] {
    (image.tag ?? "").drop { !$0.isNumber }.prefix { $0.isNumber || ".-".contains($0) }
      .split { !$0.isNumber }.compactMap { Int($0) }
  }
}
