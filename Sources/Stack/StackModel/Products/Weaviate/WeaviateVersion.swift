/// A Weaviate release as an image tag names it.
package struct WeaviateVersion: Hashable, Sendable {
  package let major: Int
  package let minor: Int
  /// Nil for a floating tag such as `1.32`, which means the newest patch of its line.
  package let patch: Int?

  /// Reads `1.32.5`, `v1.32.5`, `1.32.5-amd64`, `1.32`; nil for `latest`, `nightly` or a hash.
  package init?(tag: String) {
    let digits = tag.first == "v" ? tag.dropFirst() : tag[...]
    let core = digits.prefix { $0 != "-" && $0 != "+" }
    let parts = core.split(separator: ".", omittingEmptySubsequences: false)
    guard (2...3).contains(parts.count), let major = Int(parts[0]), let minor = Int(parts[1]),
      (0...99).contains(major), (0...9999).contains(minor)
    else { return nil }
    patch = parts.count == 3 ? Int(parts[2]) : nil
    guard parts.count == 2 || (0...99_999).contains(patch ?? -1) else { return nil }
    (self.major, self.minor) = (major, minor)
  }

  /// Whether this release is of minor line `1.minor` or later.
  package func isAtLeast(line minor: Int) -> Bool { (major, self.minor) >= (1, minor) }
}

extension WeaviateVersion: CustomStringConvertible {
  package var description: String {
    patch.map { "\(major).\(minor).\($0)" } ?? "\(major).\(minor)"
  }
}

extension WeaviateVersion: Comparable {
  /// By number; a floating tag comes after the patches of its line.
  package static func < (left: WeaviateVersion, right: WeaviateVersion) -> Bool {
    (left.major, left.minor, left.patch ?? .max)
      < (right.major, right.minor, right.patch ?? .max)
  }
}
