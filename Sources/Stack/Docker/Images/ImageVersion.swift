import Basics
import YAML

/// Reads the version of an image's own program from its labels or variables.
///
/// An image inherits both from its base, so only those count that are named like the image.
package enum ImageVersion {
  private static let prefix: String = "org.opencontainers.image."
  package static let titleLabel: String = prefix + "title"

  /// The version as people write it; `variables` are texts `NAME=VALUE`.
  package static func of(_ image: String, labels: [String: String], variables: [String]) -> String?
  {
    let labelled = title(of: image, labels: labels).flatMap { _ in labels[prefix + "version"] }
    return labelled.flatMap(spoken)
      ?? variable(of: image, among: variables).flatMap { variable in spoken(variable.value) }
  }

  /// The label that names the program of an image.
  static func title(of image: String, labels: [String: String]) -> String? {
    let name = ImageReference(image).name.lowercased()
    return [labels[titleLabel], labels[prefix + "source"]].compactMap(\.self).first { label in
      label.lowercased().contains(name) || words(of: name).contains(label.lowercased())
    }
  }

  /// The variable with the version of an image's program: `REDIS_VERSION` for `redis`.
  static func variable(of image: String, among variables: [String])
    -> (name: String, value: String)?
  {
    let words = words(of: ImageReference(image).name.lowercased())
    let listed = Installer.rows.filter { row in
      row["images"]?.texts.contains(where: words.contains) == true
    }
    let names =
      words.map { word in word.uppercased().replacing("-", with: "_") + "_VERSION" }
      + listed.compactMap { row in row["version-variable"]?.text }
    let assignments = variables.compactMap(\.assignment)
    return names.firstResult { name in assignments.first { variable in variable.name == name } }
  }

  /// The whole name, and then its parts.
  private static func words(of name: String) -> [String] {
    [name] + name.split(whereSeparator: "-_".contains).map(String.init)
  }

  /// `16.4` for `16.4-1.pgdg120+2`, and `11.4.2` for `1:11.4.2+maria`; nil for `latest`.
  static func spoken(_ text: String) -> String? {
    let own = text.split(separator: ":").last ?? ""
    let lead = own.prefix { character in !character.isNumber }
    guard lead.isEmpty || lead == "v" || lead.last == "-" else { return nil }
    let rest = own.dropFirst(lead.count)
    let numbers = rest.prefix { character in character.isNumber || character == "." }
    let ending = rest.dropFirst(numbers.count)
    // `2a0e8a3` is a commit.
    guard numbers.contains(".") || ending.first?.isLetter != true else { return nil }
    let isEarly = ["rc", "beta", "alpha"].contains(where: ending.trimmingPrefix("-").hasPrefix)
    let version = isEarly ? rest : numbers.trimming { character in character == "." }
    return Installer.isVersion(version) ? String(version) : nil
  }
}
