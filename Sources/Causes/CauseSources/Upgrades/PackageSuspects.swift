import Basics
import Docker
import Intake

/// The updated packages to which an error points.
///
/// Those are the ones that its message or its frames name, or else the ones that the named packages
/// need. A runtime of another series is always among them.
struct PackageSuspects {
  private(set) var all: [PackageUpdate] = []
  /// Whether the error names each of them itself.
  private(set) var areNamed: Bool = false

  init() {}

  init(of rebuild: ImageHistory.Rebuild, _ trail: ErrorTrail) {
    let naming = Naming(trail)
    let named = rebuild.updates.filter { update in
      update.installer.map { installer in naming.names(update.name, update.to, of: installer) }
        ?? false
    }
    let needed = rebuild.updates.filter { update in
      guard let installer = update.installer, !trail.isBuildStepOutput else { return false }
      return (rebuild.users[update.name] ?? []).contains { user in
        naming.names(user, nil, of: installer)
      }
    }
    let runtimes = rebuild.updates.filter(\.changesSeries)
    all = runtimes + (named.isEmpty ? needed : named)
    areNamed = runtimes.isEmpty && !named.isEmpty
  }
}

/// The names of packages and modules in an error.
private struct Naming {
  private let trail: ErrorTrail
  /// The words that are written like a name of code, each with the number that follows it.
  private var words: [(name: String, version: Substring)] = []

  private static let maxWords: Int = 2000

  /// `requests` or `click` may be a plain word, so a name needs a mark beside it, or a version.
  init(_ trail: ErrorTrail) {
    self.trail = trail
    for line in trail.message.suffix(Self.maxWords) where !Self.isProgress(line, in: trail) {
      let parts = line.split { character in !character.isAlphanumeric(or: "_-@/") }
      for part in parts where words.count < Self.maxWords {
        let before = line[..<part.startIndex].last ?? "\n"
        let after = line[part.endIndex...]
        let version = after.drop { character in " <>=!~v".contains(character) }
          .prefix { character in character.isNumber || character == "." }
          .trimming { character in character == "." }
        let isMarked =
          "'\"`".contains(before) || before == "\n" && after.first == ":"
          || after.hasPrefix("::")
          || after.first == "." && after.dropFirst().first?.isLetter == true
        if isMarked && before != "." || version.contains(".") {
          words.append((String(part), version))
        }
      }
    }
  }

  private static func isProgress(_ line: String, in trail: ErrorTrail) -> Bool {
    var contents = ImageContents()
    return trail.isBuildStepOutput && contents.take(reported: line)
  }

  func names(_ package: String, _ version: String?, of installer: Installer) -> Bool {
    let ecosystem = Ecosystem.all.first { known in known.name == installer[.language].first }
    func isIn(_ module: some StringProtocol) -> Bool {
      // The library `libssl.so.3` is in the package `libssl3`.
      let stem = package.prefix { character in !character.isNumber }
      guard let ecosystem else {
        return module == package || stem.hasPrefix("lib") && module == stem
      }
      return ecosystem.isProvided(String(module), by: package)
    }
    let isInMessage = words.contains { word in
      isIn(word.name)
        && (!trail.isBuildStepOutput
          || !word.version.isEmpty && version?.hasPrefix(word.version) == true)
    }
    return isInMessage
      || trail.paths.contains { path in
        guard let mark = installer[.code].compactMap({ mark in path.ranges(of: mark).last }).first
        else { return false }
        let rest = path[mark.upperBound...]
        // The folder of a gem ends with its version.
        let isOfGem =
          rest.hasPrefix(package + "-") && rest.dropFirst(package.count + 1).first?.isNumber == true
        return isOfGem || String(rest).isWithin(package)
          || isIn(rest.prefix { character in !"/.".contains(character) })
      }
  }
}
