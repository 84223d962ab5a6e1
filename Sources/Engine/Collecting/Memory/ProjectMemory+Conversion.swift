import Basics
import ComposeFile
import Intake
import Redaction

extension ProjectMemory {
  /// The schemas whose texts have their secrets, and whose hashes have no key.
  static let plainSchemas: [String] = ["1", "2"].map { version in schemaPrefix + version }

  /// The same states with all that is sealed today, given those of an earlier release.
  func converted(with key: HashKey) -> ProjectMemory {
    let keyed = Self.plainSchemas.contains(schema) ? withKeyedNames(key) : self
    var memory = keyed
    memory.coversPersonalData = true
    memory.texts = [:]
    let folder = ProjectFolder(folder)
    for state in keyed.services.sorted(by: { $0.key < $1.key }).flatMap(\.value) {
      let new = state.files.filter { _, name in memory.texts[name] == nil }
      guard !new.isEmpty else { continue }
      let files = state.files.compactMapValues { name in keyed.texts[name] }
      let project = Self.project(of: files)
      let secrets = ProjectSecrets(in: files, of: project, folder.sources(of: project))
      for (path, name) in new {
        memory.texts[name] = files[path].map { text in secrets.sealed(text, of: path, key: key).text
        }
      }
    }
    return memory
  }

  /// The states of a plain schema with the hashes of the present one.
  private func withKeyedNames(_ key: HashKey) -> ProjectMemory {
    var memory = self
    memory.schema = Self.schema
    memory.fingerprint = key.fingerprint
    memory.texts = Dictionary(texts.map { name, text in (key.name(ofPlain: name), text) }) { $1 }
    memory.services = services.mapValues { states in
      states.map { plain in
        var state = plain
        state.identity = key.identity(ofPlain: plain.identity)
        state.files = plain.files.mapValues(key.name(ofPlain:))
        return state
      }
    }
    return memory
  }

  /// A state does not say which of its files are compose files, and its folder may be gone.
  private static func project(of files: [String: String]) -> ComposeProject {
    let composeFiles = files.filter { _, text in
      Difference.lines(of: text).contains { line in line.hasPrefix("services:") }
    }
    return ComposeProject(files: composeFiles.keys.sorted(), profiles: ["*"]) { path in
      files[path].map { text in Array(text.utf8) }
    }
  }
}

/// The hashes of a good state are keyed hashes of plain ones, so that those can be converted.
extension HashKey {
  /// Tells keys apart without revealing them.
  var fingerprint: UInt64 { hash("fingerprint") }

  func identity(of settings: String) -> UInt64 { identity(ofPlain: FNV.hash(settings.utf8)) }

  /// The name under which a text is stored.
  func name(of text: String) -> String { name(ofPlain: String(FNV.hash(text.utf8), radix: 16)) }

  fileprivate func identity(ofPlain plain: UInt64) -> UInt64 { hash("state \(plain)") }

  fileprivate func name(ofPlain plain: String) -> String {
    String(hash("text \(plain)"), radix: 16)
  }
}
