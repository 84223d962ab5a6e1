/// The parts of an image's name: `registry/path/name:tag@digest`.
package struct ImageReference: Equatable, Sendable {
  /// The registry and the path, without `docker.io` and `library`; empty for official images.
  package var namespace: String
  /// The last part of the path.
  package var name: String
  /// Nil when none is written.
  package var tag: String?
  package var hasDigest: Bool

  package init(_ text: String) {
    let sides = text.split(separator: "@", maxSplits: 1, omittingEmptySubsequences: false)
    hasDigest = sides.count == 2
    var path = sides.first.map(String.init) ?? ""
    let lastPart = path.split(separator: "/", omittingEmptySubsequences: false).last ?? ""
    if let colon = lastPart.firstIndex(of: ":") {
      let written = String(lastPart[lastPart.index(after: colon)...])
      tag = written.isEmpty ? nil : written
      path = String(path.dropLast(lastPart[colon...].count))
    }
    var parts = path.split(separator: "/").map(String.init)
    name = parts.popLast() ?? ""
    for registry in ["docker.io", "index.docker.io", "registry-1.docker.io"]
    where parts.first == registry {
      parts.removeFirst()
    }
    if parts == ["library"] { parts = [] }
    namespace = parts.joined(separator: "/")
  }

  /// Whether it is an image of Docker's official library.
  package var isOfficial: Bool { namespace.isEmpty }

  /// The namespace and the name in lower case: `postgres` for `docker.io/library/postgres:17`.
  package var repository: String { (isOfficial ? name : namespace + "/" + name).lowercased() }

  /// The tag, if it is a version; nil for `latest` and digests.
  package var version: String? {
    tag.flatMap { $0.first?.isNumber == true || $0.first == "v" ? $0 : nil }
  }
}
