import Basics
package import Findings

/// A package or a runtime that has another version since a rebuild.
package struct PackageUpdate: Codable, Hashable, Sendable {
  package let name: String
  package let from: String
  package let to: String
  /// The name of its installer, or else the key of the runtimes.
  private let source: String

  package init(_ name: String, from: String, to: String, installer: String) {
    self.name = name
    self.from = from
    self.to = to
    source = installer
  }

  /// Nil for a runtime.
  package var installer: Installer? { Installer.all.first { known in known.name == source } }

  package var runtime: Runtime? {
    source == ImageContents.runtimes ? Runtime.all.first { known in known.name == name } : nil
  }

  /// Whether it is a runtime of another series, which may break any package.
  package var changesSeries: Bool {
    runtime.map { runtime in runtime.series(of: from) != runtime.series(of: to) } ?? false
  }

  /// `werkzeug from 2.2.3 to 3.0.0`.
  package var phrase: String { "\(name) from \(from) to \(to)" }

  /// The order of a list: runtimes, the packages of a language, and within those the larger steps first.
  package static func isLarger(_ one: PackageUpdate, than other: PackageUpdate) -> Bool {
    (one.rank, one.sharedNumbers, one.name) < (other.rank, other.sharedNumbers, other.name)
  }

  private var rank: Int { changesSeries ? 0 : installer?.isSystemPackageManager == false ? 1 : 2 }

  /// A leading 0 does not count, since such a package breaks with its second number.
  private var sharedNumbers: Int {
    let pairs = zip(from.split(separator: "."), to.split(separator: "."))
    return pairs.prefix { old, new in old == new }.drop { old, _ in old == "0" }.count
  }
}

extension ImageHistory {
  /// How the image that a project builds differs from its former build.
  package struct Rebuild: Codable, Equatable, Sendable {
    /// The larger steps first; never empty.
    package var updates: [PackageUpdate]
    /// When the build that installed them began.
    package var time: Timestamp
    /// The packages that need each of them.
    package var users: [String: [String]] = [:]
    /// The files of the service that the user has edited since the former build.
    package var editedFiles: [String] = []
    /// Whether the rebuild itself has failed.
    package var hasFailed: Bool = false

    private static let maxListed: Int = 10

    package init(_ updates: [PackageUpdate], at time: Timestamp) {
      self.updates = updates
      self.time = time
    }

    /// `a from 1 to 2, b from 3 to 4 and 7 more`.
    package static func list(_ updates: [PackageUpdate]) -> String {
      Phrase.list(updates.map(\.phrase), max: maxListed)
    }
  }
}
