import Basics
import BuiltInPatterns
import Matching
import YAML

/// The programs that install one family of packages: a row of `Patterns/tables/installers.yaml`.
package struct Installer: Sendable {
  package enum Key: String {
    case name, language, programs, verbs, reports, lists, needs, paths, member, fields, json
    case entries, sections, code, pin, locks, migrating
    case foldsNames = "folds-names"
    case versionEnds = "version-ends"
    case entryNeeds = "entry-needs"
  }

  package let name: String
  private let row: YAMLNode
  private var templates: [Key: [Template]] = [:]

  static let rows: [YAMLNode] = BuiltInPatterns.table("installers")
  private static let maxLength: Int = 100

  package static let all: [Installer] = rows.compactMap { row in
    guard let name = row["name"]?.text else { return nil }
    var installer = Installer(name: name, row: row)
    for key: Key in [.reports, .lists, .needs, .entries, .entryNeeds] {
      installer.templates[key] = installer[key].compactMap { text in try? Template(text) }
    }
    return installer
  }

  package subscript(key: Key) -> [String] { row[key.rawValue]?.texts ?? [] }

  /// Whether it installs the packages of the system, and not those of a language.
  package var isSystemPackageManager: Bool { self[.language].isEmpty }

  /// The name with which a requirement begins: `passlib` for `Passlib[bcrypt]>=1.7`.
  package func packageName(in text: some StringProtocol) -> String? {
    let word = text.prefix { character in character.isAlphanumeric(or: "._+/-") || character == "@"
    }
    // Only the scope of an npm package begins with `@`; a later one leads to a version.
    let name = word.prefix(1) + word.dropFirst().prefix { character in character != "@" }
    guard name.first?.isAlphanumeric(or: "@") == true, name.count <= Self.maxLength else {
      return nil
    }
    let bare = String(name.trimming { character in character == "-" })
    guard !self[.foldsNames].isEmpty else { return bare }
    return bare.lowercased().replacing("_", with: "-").replacing(".", with: "-")
  }

  /// Nil for a text that is no version, such as a branch or an address.
  func version(in text: String) -> String? {
    let ends = self[.versionEnds].joined()
    let version = text.trimmingPrefix("v").prefix { character in !ends.contains(character) }
    return Self.isVersion(version) ? String(version) : nil
  }

  /// Whether a text is a version that can stand in a manifest or a command.
  package static func isVersion(_ text: some StringProtocol) -> Bool {
    text.first?.isNumber == true && text.count <= maxLength
      && text.allSatisfy { character in character.isAlphanumeric(or: ".+~:_-") }
  }

  /// Whether a command of a build runs one of its programs.
  func isRun(by command: String) -> Bool {
    command.split { character in !character.isAlphanumeric(or: "_-") }.map(String.init)
      .contains(where: self[.programs].contains)
  }

  /// What the first template of a key that fits a text captures, by name.
  func match(_ key: Key, in text: String) -> [String: String]? {
    templates[key]?.firstResult { template in template.values(in: text) }
  }
}

/// The runtime of a base image: a row of `Patterns/tables/installers.yaml`.
package struct Runtime: Sendable {
  package let name: String
  /// What `BaseImage` calls it.
  package let base: String
  let variable: String
  private let seriesLength: Int
  private let shown: [Template]

  package static let all: [Runtime] = Installer.rows.compactMap { row in
    guard let name = row["runtime"]?.text, let variable = row["variable"]?.text else { return nil }
    return Runtime(
      name: name, base: row["base"]?.text ?? "", variable: variable,
      seriesLength: row["series"]?.text.flatMap(Int.init) ?? 1,
      shown: (row["shown"]?.texts ?? []).compactMap { text in try? Template(text) })
  }

  /// The numbers that a breaking release changes: `3.12` for Python 3.12.4.
  package func series(of version: String) -> String {
    version.split(separator: ".").prefix(seriesLength).joined(separator: ".")
  }

  func version(shownIn line: String) -> String? {
    shown.firstResult { template in template.values(in: line)?["version"] }
      .flatMap(ImageVersion.spoken)
  }
}

extension Template {
  fileprivate func values(in text: String) -> [String: String]? {
    captures(in: text).map { captures in
      Dictionary(zip(placeholders.map(\.name), captures)) { first, _ in first }
    }
  }
}
