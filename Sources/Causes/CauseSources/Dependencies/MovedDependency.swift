import Basics
import Builds
import Findings
import Intake
import Remedies
import StackModel

/// Decides whether a name is missing since a package has got a later version than the code was written for.
struct MovedDependency {
  let failed: FailedImport
  let line: DecisiveLine
  let manifest: Manifest?
  let stack: ObservedStack

  private static let day: Int64 = 86_400_000_000_000
  /// A checkout writes all files within this many seconds.
  private static let checkoutSeconds = 60.0

  private var entry: Manifest.Entry? { manifest.flatMap(failed.entry) }
  private var isPinned: Bool {
    entry.map { entry in entry.version.hasPrefix("==") || entry.version.first?.isNumber == true }
      ?? false
  }

  var fault: DependencyAdvice.Fault? {
    guard let member = failed.member, isOfPackage else { return nil }
    var other = DependencyAdvice.OtherVersion(lacking: member)
    other.installed = stack.workspace?.setup?.installedVersions[line.service]?[failed.module ?? ""]
    guard let manifest else { return .otherVersion(other) }
    other.place = entry.map { entry in "\(manifest.path):\(entry.line)" }
    other.range = entry?.version ?? ""
    other.openManifest = isPinned ? nil : manifest.path
    if isResolvedByEachBuild(manifest),
      let committed = stack.workspace?.setup?.manifestTimes[manifest.path]
    {
      let date = String(
        Timestamp(nanoseconds: committed.nanoseconds &+ Self.day).description.prefix(10))
      other.date = date
      other.command = command(resolving: manifest, before: date)
    }
    return .otherVersion(other)
  }

  private var isOfPackage: Bool {
    if failed.mayBeOwnMistake { return entry != nil && !isPinned && !isMisspelt && !isCodeEdited }
    // Only the path of a module tells a package from one of the project's own modules.
    return entry != nil || failed.ecosystem[.source].isEmpty
      || line.evidence.text.contains("-packages/")
  }

  /// Python suggests the nearest name: `Did you mean: 'route'?`.
  private var isMisspelt: Bool {
    let parts = line.evidence.text.split(separator: "'")
    guard parts.last == "?", let suggested = parts.dropLast().last else { return false }
    return Spelling.distance(failed.member ?? "", String(suggested)) <= 2
  }

  private var isCodeEdited: Bool {
    guard let saved = manifest?.saved else { return false }
    let sources = stack.workspace?.services[line.service]?.sources ?? []
    return sources.contains { source in
      source.file.saved.seconds(since: saved) > Self.checkoutSeconds
    }
  }

  /// A lock file has chosen the versions already.
  private func isResolvedByEachBuild(_ manifest: Manifest) -> Bool {
    guard manifest.path.hasSuffix("package.json") else { return manifest.path.hasSuffix(".txt") }
    return !stack.model.files.listing.files.contains { file in
      file.folderPrefix == manifest.path.folderPrefix
        && (file.hasSuffix(".lock") || file.contains("-lock."))
    }
  }

  /// An option whose value is unknown is left out.
  private func command(resolving manifest: Manifest, before date: String) -> [String] {
    let runtime = stack.model.build(of: line.service)?.image?.base.runtimeVersion
    var values = ["{manifest}": manifest.path.lastPathPart ?? "", "{date}": date]
    if runtime?.contains(".") == true { values["{runtime}"] = runtime }
    let words = failed.ecosystem[.resolve].map { word in
      values.reduce(word) { word, value in word.replacing(value.key, with: value.value) }
    }
    return words.filter { word in !word.contains("{") }
  }
}
