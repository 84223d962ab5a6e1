import Basics
import ComposeFile
import Docker
import EvidenceFiles
package import Intake
import Platform

/// Finds the project of a saved log that is read in its folder; the engine is not asked.
package struct SavedLogProject {
  private let project: ComposeProject
  private let folder: ProjectFolder

  private static let tailBytes = 128 << 10

  /// The sources at some paths, with the files of the folder's project if the logs fit its services.
  package static func sources(
    _ paths: [String], _ environment: [String: String], in start: String = "."
  ) -> [EvidenceSource] {
    let named = paths.map(EvidenceSource.path)
    guard paths.allSatisfy({ FileSystem.kind(of: $0) == .file }),
      let choice = ProjectChoice(from: start, environment),
      ReadableFolders(environment).contains(choice.folder),
      paths.allSatisfy({ FolderProject.resolved($0).isWithin(choice.folder) }),
      !paths.contains(where: { path in [".tar", ".tgz", ".zip"].contains { path.contains($0) } }),
      case let intake = EvidenceIntake(named),
      intake.files.allSatisfy({ $0.kind.isLog || $0.kind == .composeOutput })
    else { return named }
    let finder = SavedLogProject(
      project: choice.project(environment), folder: ProjectFolder(choice.folder))
    return named
      + [finder.files(for: intake.viewedLogs).map(EvidenceSource.collected)].compactMap { $0 }
  }

  private func files(for logs: [EvidenceFile]) -> CollectedStack? {
    var workspace = Workspace(folder: folder.path)
    workspace.isWhole = false
    var owners = LogOwners(project, []).owners(of: logs, logged: [])
    for log in logs {
      let tail = (try? log.tail(Self.tailBytes, within: EvidenceReader.maxFileBytes)) ?? []
      let found = services(in: tail, namedAfter: owners[log.path])
      guard !found.services.isEmpty else { return nil }
      owners[log.path] = found.isPrefixed ? nil : found.services.keys.first
      workspace.services.merge(found.services) { first, _ in first }
    }
    guard !workspace.services.isEmpty else { return nil }
    let files = ProjectMembers.all(of: project, folder: folder.path + "/") { name in
      folder.bytes(of: name, limit: 4 << 20).map(PlainText.utf8)
    }
    let survey = CollectedStack.Member(
      name: Workspace.name, bytes: workspace.json, content: .kind(.workspace))
    var stack = CollectedStack(name: folder.path, members: files + [survey], problems: [])
    stack.logOwners = owners
    return stack
  }

  /// The services that Compose's prefixes name, or else the one whose name or source files a log has.
  private func services(in log: [UInt8], namedAfter owner: String?) -> (
    services: [String: Workspace.Service], isPrefixed: Bool
  ) {
    var texts: [String: [UInt8]] = [:]
    let plain = EngineMessage.withoutColours(String(decoding: log, as: UTF8.self))
    for line in plain.split(whereSeparator: \.isNewline) {
      let word = line.prefix { $0.isAlphanumeric(or: "_.-") }
      let rest = line[word.endIndex...].drop { $0 == " " }
      let hasPrefix = word.first?.isLetter == true && rest.first == "|"
      let message = hasPrefix ? rest.dropFirst(2) : line
      let hasTime = message.first?.isNumber == true
      texts[hasPrefix ? String(word) : "", default: []] +=
        ((hasTime ? "" : "- ") + message + "\n").utf8
    }
    let prefixes = texts.keys.filter { !$0.isEmpty }.sorted()
    let names = ContainerServices.joined(
      StackFacts.serviceNames([], project),
      logs: prefixes.map { LogName(paths: [], isCombined: false, container: $0) })
    let known = prefixes.filter { names[$0] != nil }
    // Another project has a `db` too.
    let isPrefixed = known.count * 2 > prefixes.count
    var found: [String: Workspace.Service] = [:]
    for service in project.services.prefix(64) {
      let keys = isPrefixed ? known.filter { names[$0] == service.name } : [""]
      let text = keys.flatMap { texts[$0] ?? [] }
      guard !text.isEmpty, isPrefixed || owner ?? service.name == service.name else { continue }
      let examined = ServiceFiles(of: service, in: project, folder).examined(for: text[...])
      if isPrefixed || owner != nil || !examined.sources.isEmpty { found[service.name] = examined }
    }
    return (isPrefixed || found.count == 1 ? found : [:], isPrefixed)
  }
}
