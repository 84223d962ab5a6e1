import Basics
import JSON

/// The versions of the packages and runtimes in an image, as far as they are known.
package struct ImageContents: Codable, Equatable, Sendable {
  /// By installer and package.
  package private(set) var versions: [String: [String: String]] = [:]
  /// The packages that need each package; nil where that is not kept.
  package var users: [String: Set<String>]?

  /// The key in `versions` of the runtimes.
  static let runtimes: String = "runtime"
  private static let maxPackages: Int = 3000

  /// Takes the runtimes from an image's variables, texts `NAME=VALUE`.
  package init(variables: [String] = []) {
    for (name, value) in variables.compactMap(\.assignment) {
      guard let runtime = Runtime.all.first(where: { known in known.variable == name }) else {
        continue
      }
      add(runtime, ImageVersion.spoken(value))
    }
  }

  package var hasPackages: Bool { versions.keys.contains { key in key != Self.runtimes } }

  package func version(of runtime: Runtime) -> String? { versions[Self.runtimes]?[runtime.name] }

  /// Adds what was installed later.
  package mutating func add(_ later: ImageContents) {
    versions.merge(later.versions) { old, new in old.merging(new) { _, version in version } }
    if let more = later.users {
      users = (users ?? [:]).merging(more) { old, new in old.union(new) }
    }
  }

  /// What both have in different versions; a list may be partial, so what one lacks says nothing.
  package func updates(since former: ImageContents) -> [PackageUpdate] {
    versions.flatMap { installer, packages in
      packages.compactMap { name, version -> PackageUpdate? in
        // The output of a build may show only the series of its runtime.
        guard let old = former.versions[installer]?[name], old != version,
          installer != Self.runtimes || !old.hasPrefix(version + ".")
        else { return nil }
        return PackageUpdate(name, from: old, to: version, installer: installer)
      }
    }.sorted(by: PackageUpdate.isLarger)
  }

  mutating func add(_ runtime: Runtime, _ version: String?) {
    if let version { versions[Self.runtimes, default: [:]][runtime.name] = version }
  }

  private mutating func add(_ name: String?, _ version: String?, by installer: Installer) -> Bool {
    guard let name = name.flatMap(installer.packageName),
      let version = version.flatMap(installer.version),
      versions[installer.name]?.count ?? 0 < Self.maxPackages
    else { return false }
    versions[installer.name, default: [:]][name] = version
    return true
  }

  private mutating func note(_ user: String?, needs names: [String], by installer: Installer) {
    guard let user = user.flatMap(installer.packageName) else { return }
    var all = users.take() ?? [:]
    for name in names.compactMap(installer.packageName) where all.count < Self.maxPackages {
      all[name, default: []].insert(user)
    }
    users = all
  }

  // MARK: The output of a build

  /// Reads a line without the builder's prefix; false unless it reports a package.
  ///
  /// Some installers word their lines alike, so the command of the step decides between them.
  @discardableResult
  package mutating func take(reported line: String, by command: String? = nil) -> Bool {
    var installers = Installer.all.filter { installer in
      [Installer.Key.reports, .lists, .needs].contains { key in
        installer.match(key, in: line) != nil
      }
    }
    if let command, installers.count > 1 {
      installers.removeAll { installer in !installer.isRun(by: command) }
      guard installers.count == 1 else { return true }
    }
    for installer in installers {
      if let found = installer.match(.reports, in: line),
        add(found["name"], found["version"], by: installer)
      {
        return true
      }
      if let list = installer.match(.lists, in: line)?["packages"] {
        for word in list.split(separator: " ") {
          guard let dash = word.lastIndex(of: "-") else { continue }
          _ = add(String(word[..<dash]), String(word[dash...].dropFirst()), by: installer)
        }
        return true
      }
      if let found = installer.match(.needs, in: line), let name = found["name"] {
        note(found["user"], needs: [name], by: installer)
        return true
      }
    }
    return false
  }

  // MARK: The files of an image

  /// Reads a file in which an installer lists packages.
  package mutating func take(list bytes: ArraySlice<UInt8>, of installer: Installer) {
    if let key = installer[.json].first { return take(JSONValue(bytes) ?? .null, key, installer) }
    let lines = bytes.split(separator: 0x0A, omittingEmptySubsequences: false)
    guard installer[.fields].isEmpty else {
      // The file of a single package goes on with its description.
      let limit = installer[.member].isEmpty ? Self.maxPackages : 1
      for paragraph in lines.split(whereSeparator: \.isEmpty).prefix(limit) {
        take(paragraph: paragraph, installer)
      }
      return
    }
    var user: String?
    for line in lines.map({ line in String(decoding: line, as: UTF8.self) }) {
      if let entry = installer.match(.entries, in: line) {
        user = add(entry["name"], entry["version"], by: installer) ? entry["name"] : nil
      } else if let name = installer.match(.entryNeeds, in: line)?["name"] {
        note(user, needs: [name], by: installer)
      }
    }
  }

  private mutating func take(paragraph: ArraySlice<ArraySlice<UInt8>>, _ installer: Installer) {
    let values = installer[.fields].map { key -> [String] in
      let lead = Array("\(key):".utf8)
      return paragraph.filter { line in line.starts(with: lead) }.map { line in
        String(decoding: line.dropFirst(lead.count), as: UTF8.self).trimmingBlanks
      }
    }
    guard values.count == 3, add(values[0].first, values[1].first, by: installer) else { return }
    // A system lists the needed packages in one line, and Python has a line for each.
    let needed =
      installer.isSystemPackageManager
      ? values[2].flatMap { line in line.split(separator: " ").map(String.init) } : values[2]
    note(values[0].first, needs: needed, by: installer)
  }

  private mutating func take(_ json: JSONValue, _ needsKey: String, _ installer: Installer) {
    let folder = String(installer[.code].joined().dropFirst())
    // A package that is nested in another is a second copy, which is not the version in use at the top.
    let byPath = json["packages"].members.compactMap { path, entry -> (String?, JSONValue)? in
      let name = path.trimmingPrefix(folder)
      return path.hasPrefix(folder) && !name.contains(folder) ? (String(name), entry) : nil
    }
    let listed = json["packages"].elements.map { entry in (entry["name"].text, entry) }
    for (name, entry) in byPath + listed where add(name, entry["version"].text, by: installer) {
      note(name, needs: Array(entry[needsKey].members.keys), by: installer)
    }
  }
}
