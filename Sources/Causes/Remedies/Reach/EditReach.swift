import Basics
import ComposeFile
import StackModel

/// Who reads something else after an edit, from the project resolved before and after it.
struct EditReach {
  /// The settings and mounted files that differ, for each service of any profile.
  private(set) var changes: [String: [String]] = [:]
  /// A sentence on each reader that is no service of this project.
  private(set) var otherReaders: [String] = []
  /// The files that get a secret which only other files had.
  private(set) var filesWithNewSecret: [String] = []

  init(_ files: [String: [UInt8]], in text: ProjectText) {
    guard !files.isEmpty else { return }
    let before = text.stack(with: [:])
    let changed = text.servicesChanged(by: files)
    for service in text.project(with: files).services {
      var names = text.mountedFiles(of: service).map(\.path).filter { files[$0] != nil }
      names = names.map(text.projectPath)
      if changed.contains(service.name) { names.append("the settings") }
      if !names.isEmpty { changes[service.name] = names.distinct() }
    }
    otherReaders = Self.baseProjects(files, text) + Self.hostPrograms(files, before)
    let secrets = Self.secrets(in: before)
    filesWithNewSecret = files.filter { path, after in
      let former = text.bytes(path) ?? []
      return secrets.contains { spellings in
        spellings.contains { after.contains($0) } && !spellings.contains { former.contains($0) }
      }
    }.keys.map(text.projectPath).sorted()
  }

  /// How much it reaches besides the services that it is for; a copied secret outweighs all else.
  func excess(over meant: Set<String>) -> Int {
    guard filesWithNewSecret.isEmpty else { return .max }
    return changes.keys.count { !meant.contains($0) } + otherReaders.count
  }

  /// The compose files without their overrides, if the edit gives them a mismatch.
  private static func baseProjects(_ files: [String: [UInt8]], _ text: ProjectText) -> [String] {
    // Without its env file, a project has no values to compare with.
    guard files.keys.contains(where: { path in text.bytes(path) != nil }) else { return [] }
    let all = text.project.mainFiles
    return all.indices.dropFirst().compactMap { end in
      let counts = [[:], files].map { edited in
        text.stack(with: edited, from: Array(all[..<end])).mismatches
          .count { $0.certainty > .doubtful }
      }
      guard counts[1] > counts[0] else { return nil }
      return "The new value is wrong for a stack that runs without \(text.projectPath(all[end]))."
    }
  }

  /// The programs outside of containers, if an edited `.env` has an address that is right for them.
  private static func hostPrograms(_ files: [String: [UInt8]], _ stack: Stack) -> [String] {
    stack.mismatches.filter(\.isRightOnHost).compactMap { mismatch in
      let setting = mismatch.wrong.setting
      let edited = ([setting.origin] + setting.definitions).first { origin in
        stack.project.environmentFiles.contains(origin.file) && files[origin.file] != nil
      }
      return edited.map { "The address in \($0) is right for programs that read it on the host." }
    }.distinct()
  }

  /// The secrets of a stack in each of their spellings.
  private static func secrets(in stack: Stack) -> [[[UInt8]]] {
    var texts: [String] = []
    // A password such as `postgres` is also the name of a host or a user, which an edit may write.
    var names: [String] = [""]
    for service in stack.services {
      names += [service.name] + (stack.accounts(of: service)?.users.map(\.name) ?? [])
      texts += stack.settings(of: service.name).filter { SecretName.isSecret($0.name) }.map(\.text)
      texts += stack.connections(of: service).compactMap(\.password?.text)
      texts += stack.accounts(of: service)?.users.compactMap(\.password?.text) ?? []
    }
    return Set(texts).subtracting(names).map { text in
      [text, text.percentEncoded, text.replacing("$", with: "$$")].map { Array($0.utf8) }
    }
  }
}
