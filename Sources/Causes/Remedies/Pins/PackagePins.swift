import Basics
package import Builds
package import Docker
import Findings
package import StackModel

/// Writes the edits that bring back the versions of the build before an update.
package struct PackagePins {
  /// Whether the service may keep data anywhere, and whether it has a mount for that.
  package var mayHoldData: Bool = true
  package var hasDataMount: Bool = true
  private let build: Build?
  private let manifests: [(path: String, language: String)]
  private let readFile: (String) -> [UInt8]?

  /// Pinning more than this would freeze the project.
  private static let maxPins: Int = 12

  /// `manifests` are those that the build installs, the main one first.
  package init(
    build: Build?, manifests: [(path: String, language: String)],
    readFile: @escaping (String) -> [UInt8]?
  ) {
    self.build = build
    self.manifests = manifests
    self.readFile = readFile
  }

  /// The correction has no edit unless all versions can be pinned, and no data is at risk.
  package func correction(keeping updates: [PackageUpdate]) -> FileCorrection {
    let former = Phrase.list(updates.map(Self.formerVersion), max: 3)
    if let risky = updates.first(where: mayHaveMigrated) {
      var correction = FileCorrection(
        "Adapt the code or the settings to \(risky.name) \(risky.to) (see its release notes)")
      correction.caution =
        "\(risky.name) \(risky.to) may have migrated the data. A safe way back to \(risky.from) needs a backup from before the rebuild."
      return correction
    }
    var files: [String: String] = [:]
    let isPinned =
      updates.count <= Self.maxPins && updates.allSatisfy { update in pin(update, in: &files) }
    let what = updates.count > 3 ? "the former versions" : former
    let byHand =
      updates.allSatisfy { update in update.runtime != nil }
      ? "Set FROM in \(build?.options.dockerfile ?? "the Dockerfile") to a tag with" : "Pin"
    var correction = FileCorrection(
      "\(isPinned ? "Keep" : byHand) \(what) until the code is adapted")
    correction.files = isPinned ? files.mapValues { text in Array(text.utf8) } : [:]
    correction.note =
      updates.contains { update in update.installer?.isSystemPackageManager == true }
      ? "An older version lacks later security fixes, and the distribution may no longer offer it."
      : "An older version lacks later security fixes."
    if hasDataMount {
      correction.caution =
        "If the new version has written to the service's mounts, back them up first."
    }
    return correction
  }

  /// The correction for a package that has to be newer; it has no edit where a lock file decides.
  package func correction(raising name: String, to version: String, at place: String)
    -> FileCorrection
  {
    var correction = FileCorrection("Raise \(name) to \(version) at \(place)")
    var files: [String: String] = [:]
    let installer = Installer.all.first { installer in
      guard !installer.isSystemPackageManager, let own = installer.packageName(in: name) else {
        return false
      }
      let wanted = PackageUpdate(own, from: version, to: version, installer: installer.name)
      return pin(wanted, in: &files, mayAdd: false)
    }
    correction.files = files.mapValues { text in Array(text.utf8) }
    if installer == nil { correction.action += ", and update the lock file if there is one" }
    if Installer.all.contains(where: { known in known[.migrating].contains(name.lowercased()) }) {
      correction.caution = "A newer \(name) may migrate the data, so back that up first."
    }
    return correction
  }

  private static func formerVersion(of update: PackageUpdate) -> String {
    "\(update.name) \(update.runtime?.series(of: update.from) ?? update.from)"
  }

  /// A package of the system may be a server that keeps its data in a mount.
  private func mayHaveMigrated(_ update: PackageUpdate) -> Bool {
    guard let installer = update.installer else { return false }
    return installer.isSystemPackageManager
      ? hasDataMount : mayHoldData && installer[.migrating].contains(update.name)
  }

  /// Edits the place that names the package, or else adds it; false if there is no such place.
  private func pin(_ update: PackageUpdate, in files: inout [String: String], mayAdd: Bool = true)
    -> Bool
  {
    guard let build, Installer.isVersion(update.from) else { return false }
    func edit(_ path: String, _ change: (String) -> String?) -> Bool {
      let text = files[path] ?? readFile(path).flatMap { String(validating: $0, as: UTF8.self) }
      guard let text, let edited = change(text), edited != text else { return false }
      files[path] = edited
      return true
    }
    let dockerfile = build.options.dockerfile
    if let runtime = update.runtime {
      return edit(dockerfile) { text in
        DockerfilePin.pinning(runtime, to: update.from, in: text, of: build)
      }
    }
    guard let installer = update.installer, installer.packageName(in: update.name) == update.name
    else { return false }
    let own = manifests.filter { manifest in installer[.language].contains(manifest.language) }
    let isLocked = own.contains { manifest in
      installer[.locks].map { name in manifest.path.folderPrefix + name }.contains { path in
        build.listing.presence(of: path).exists && build.copies(path)
      }
    }
    let manifest = ManifestPin(update, installer)
    let command = DockerfilePin(update, installer, in: build)
    let paths = isLocked ? [] : own.map(\.path)
    return paths.contains { path in edit(path) { text in manifest.replacing(in: text, of: path) } }
      || edit(dockerfile, command.replacing)
      || mayAdd
        && paths.contains { path in edit(path) { text in manifest.adding(to: text, of: path) } }
      || mayAdd && own.isEmpty && edit(dockerfile, command.adding)
  }
}
