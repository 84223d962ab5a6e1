import Basics
import ComposeFile

/// Compares the paths that a program reads or hands on with the mounts.
struct PathMismatches {
  let stack: Stack
  let service: ComposeService

  private var settings: [Setting] { stack.settings(of: service.name) }

  var mismatches: [SettingMismatch] {
    stack.connections(of: service).compactMap(handedPath) + misplacedFiles
  }

  /// A FastCGI proxy sends the path of a script, and the server mounts the same files elsewhere.
  private func handedPath(_ connection: Connection) -> SettingMismatch? {
    let pass = connection.host.setting
    let keys = settings.filter { $0.origin.file == pass.origin.file }
    let script = keys.indices.dropFirst().first { keys[$0 - 1].text == "SCRIPT_FILENAME" }.map {
      keys[$0]
    }
    guard pass.name == "fastcgi_pass", let server = stack.server(of: connection),
      let root = keys.last(where: { $0.name == "root" && $0.index < pass.index })
    else { return nil }
    let variable = script?.text.prefix { $0 == "$" || $0 == "_" || $0.isLetter }.dropFirst().prefix
    { $0 != "$" }
    let usesRoot = script == nil || ["document_root", "realpath_root"].contains(variable)
    guard usesRoot, let mount = service.mount(holding: root.text), let source = mount.source,
      server.mount(holding: root.text)?.source != source,
      let other = server.volumes.first(where: { $0.source == source })
    else { return nil }
    let right = other.target + root.text.dropFirst(mount.target.count)
    // nginx needs its own root for static files, so only the path that it sends changes.
    let sent = script.map { SettingValue($0.text.prefix((variable?.count ?? 0) + 1), in: $0) }
    return SettingMismatch(
      kind: .handedPath, service: service.name, wrong: sent ?? root.value,
      statement: "SCRIPT_FILENAME begins with \(root.text)",
      note: "\(server.name) has these files in \(right)",
      certainty: .likely, connection: connection, server: server.name,
      source: other.origin.evidence(text: "\(source):\(other.target)"),
      corrections: sent.map { [SettingMismatch.Correction($0, right)] } ?? [])
  }

  /// A file is mounted under the name of one that the program reads, but in another folder.
  private var misplacedFiles: [SettingMismatch] {
    let named =
      settings.filter { $0.source != .mount && $0.text.hasPrefix("/") }.map(\.text)
      + stack.observation(of: service.name).command.map { String($0.drop { $0 != "/" }) }
    let read = (named + (service.officialProduct?.reads ?? [])).filter(ConfigurationFile.matches)
    return settings.filter { $0.source == .mount && ConfigurationFile.matches($0.text) }.compactMap
    { mount in
      let name = mount.text.lastPathPart ?? ""
      let isUsed =
        named.contains { $0.contains(mount.text) || $0.hasPrefix(mount.text.folderPrefix + "*") }
        || read.contains(mount.text) || mount.text.folderPrefix.hasSuffix(".d/")
        || name.hasSuffix(".template")
        || service.commandWords.contains { $0.contains(mount.text) }
      let meant = read.filter { path in
        service.mount(holding: path) == nil && Self.stem(path.lastPathPart ?? "") == Self.stem(name)
      }.distinct()
      guard !isUsed, meant.count == 1 else { return nil }
      return SettingMismatch(
        kind: .misplacedFile, service: service.name, wrong: mount.value,
        statement: "\(name) is mounted at \(mount.text)", note: "\(service.name) reads \(meant[0])",
        certainty: .likely, corrections: [SettingMismatch.Correction(mount.value, meant[0])])
    }
  }

  /// A file name with one spelling for YAML.
  private static func stem(_ name: String) -> String { name.replacing(".yaml", with: ".yml") }
}
