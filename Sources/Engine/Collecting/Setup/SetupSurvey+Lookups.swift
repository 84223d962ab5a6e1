import Basics
import Builds
import ComposeFile
import FileMismatches
import Findings
import Intake
import StackModel

/// Looks up the names and files that the log of a service misses.
extension SetupSurvey {
  private static let maxNames: Int = 4

  /// The unknown names for which the project defines exactly one similar name.
  func misspellings(in log: ArraySlice<UInt8>, of service: ComposeService) -> [SetupFacts
    .Misspelling]
  {
    let unknown = LookupWording.unknownNames.flatMap { wording in
      wording.names(in: log).filter(wording.admits).prefix(Self.maxNames).filter { name in
        // Most such errors are no misspellings, which then shows without reading any file.
        guard let given = givenNames(wording, for: service) else { return true }
        return NameSearch.onlySimilarName(to: name, among: given) != nil
      }.map { name in (name: name, wording: wording) }
    }
    guard !unknown.isEmpty else { return [] }
    let sources = project.services.prefix(16).map { other in (other, self.sources(of: other)) }
    let quotable = folder.sources(of: project)
    let paths = sources.flatMap(\.1).distinct().filter { path in
      ServiceFiles.isWrittenByHand(path) || path.hasSuffix(".sql")
    }
    let files = paths.compactMap { path in
      quotable.text(of: path).map { text in
        (
          path,
          text.split(omittingEmptySubsequences: false, whereSeparator: \.isLineEnd).map(String.init)
        )
      }
    }
    let (own, messages) = (Set(self.sources(of: service)), Self.messages(in: log))
    return unknown.compactMap { wrong, wording in
      let search = NameSearch(
        files: files.filter { path, _ in !wording.isLimitedToOwnCode || own.contains(path) },
        log: messages
      )
      let given = givenNames(wording, for: service) ?? []
      guard let right = search.intendedName(for: wrong, wording, given: given) else { return nil }
      let uses = search.uses(of: wrong, wording).map { file, line in
        let readers = sources.filter { _, paths in paths.contains(file) }
        return SetupFacts.Use(file: file, line: line, services: readers.map(\.0.name))
      }
      return uses.isEmpty
        ? nil
        : SetupFacts.Misspelling(
          wrong, for: right, wording: wording.rawValue, service: service.name, uses: uses)
    }
  }

  /// The names that the compose file defines for a service; nil for a kind that the code defines.
  private func givenNames(_ wording: LookupWording, for service: ComposeService) -> [String]? {
    switch wording {
    case .unknownHost:
      project.services.flatMap { other -> [String] in
        let names: [String?] = [other.name, other.containerName?.value, other.hostname?.value]
        return names.compactMap(\.self) + other.networks.flatMap(\.aliases)
      }
    case .unknownVariable: service.environment.map(\.name)
    default: nil
    }
  }

  private static func messages(in log: ArraySlice<UInt8>) -> [String] {
    log.split(separator: 0x0A).map { bytes in
      let line = String(decoding: bytes.prefix(400), as: UTF8.self)
      let stamp = line.prefix { character in character != " " }
      return Timestamp(rfc3339: String(stamp)) == nil ? line : String(line[stamp.endIndex...])
    }
  }

  /// The files that a log misses, that the project lacks, and for which it has a template.
  func absentFiles(in log: ArraySlice<UInt8>, of service: ComposeService) -> [SetupFacts.AbsentFile]
  {
    let words = LookupWording.missingFile.lines(in: log).reversed().flatMap { line in
      line.split { character in !character.isAlphanumeric(or: "/._-") }
    }
    let names = words.map { word in String(word.last == "." ? word.dropLast() : word) }.filter {
      word in word.lastPathPart?.contains(".") == true && word.last?.isLetter == true
    }
    return names.distinct().prefix(16).compactMap { name in absentFile(name, of: service) }
  }

  private func absentFile(_ logged: String, of service: ComposeService) -> SetupFacts.AbsentFile? {
    let build = project.buildOptions(of: service).flatMap(folder.build)
    let workingFolder = service.workingDirectory?.value ?? build?.image?.process.workingFolder
    guard let target = ImagePath.absolute(logged, in: workingFolder) else { return nil }
    let isMounted = service.mount(holding: target) != nil
    let copied = (build?.contextCopies ?? []).flatMap { copy in
      copy.origins(of: target).filter(copy.takes)
    }.compactMap { origin in build?.projectPath(origin) }
    let paths = isMounted ? [service.projectFile(mountedAt: target)].compactMap(\.self) : copied
    return paths.firstResult { path in
      guard !folder.exists(path), folder.exists(ImagePath.parent(of: path)),
        let template = folder.listing.template(near: path)
      else { return nil }
      var file = SetupFacts.AbsentFile(
        path, loggedAs: logged, template: template, service: service.name)
      file.isMounted = isMounted
      file.isIgnoredByGit = folder.sources(of: project).isIgnoredByGit(absent: path)
      file.isIgnoredByBuild = !isMounted && build?.copies(path) == false
      file.hasPlaceholders = SetupFacts.AbsentFile.hasPlaceholders(folder.text(of: template) ?? "")
      return file
    }
  }

  /// The words among a service's packages that decide the scheme of its URLs.
  func clientPackages(of service: ComposeService) -> [String] {
    let dockerfile = project.buildOptions(of: service)?.dockerfile
    let paths = sources(of: service).filter(Manifest.matches).prefix(4) + [dockerfile ?? ""]
    let words = paths.compactMap(folder.text).joined(separator: "\n").lowercased().split {
      character in !character.isAlphanumeric(or: "")
    }
    return SetupFacts.decidingPackages.filter { name in words.contains(name[...]) }
  }
}

extension Character {
  fileprivate var isLineEnd: Bool { self == "\n" || self == "\r\n" }
}
