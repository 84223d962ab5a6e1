import Basics

/// The name of a project, which compose gives to every file as `COMPOSE_PROJECT_NAME`.
///
/// The shell's variable wins, then the top-level `name`, then the folder's name
/// (compose-spec/compose-go `cli/options.go`, `loader/loader.go`).
package enum ProjectName {
  /// Sets the variable where nothing else did.
  static func add(
    to scope: inout VariableScope, files: [String], folder: String?,
    readFile: ComposeProject.FileReader
  ) {
    let variable = "COMPOSE_PROJECT_NAME"
    guard scope[variable]?.text.isEmpty ?? true else { return }
    for file in files.prefix(16) {
      guard let bytes = readFile(file), let written = written(in: bytes, file: file) else {
        continue
      }
      var expansion = Interpolation(scope: scope, origin: written.origin)
      scope.add(variable, normalized(expansion.expanded(written.text)), at: written.origin)
      return
    }
    // If the folder's name is unknown, any name will do.
    let name = normalized(folder ?? "")
    scope.add(variable, name.isEmpty ? "default" : name, at: .shell)
  }

  /// Finds `name:` at the margin of a file, as it must be known before the file is parsed.
  private static func written(
    in bytes: [UInt8], file: String
  ) -> (text: String, origin: SettingOrigin)? {
    let key = Array("name:".utf8)
    let lines = bytes.prefix(1 << 20).split(
      separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
    for (index, line) in lines.enumerated() where line.starts(with: key) {
      let value = String(decoding: line.dropFirst(key.count), as: UTF8.self)
      let text = value.split(separator: " #").first.map(String.init) ?? ""
      let trimmed = text.filter { !$0.isWhitespace }.trimmingQuotes
      guard !trimmed.isEmpty else { return nil }
      return (trimmed, SettingOrigin(file: file, line: index + 1))
    }
    return nil
  }

  /// Lower case without what container names may not have.
  package static func normalized(_ name: String) -> String {
    let kept = name.lowercased().filter { $0.isAlphanumeric(or: "_-") }
    return String(kept.drop { "_-".contains($0) })
  }
}
