/// The variables that interpolation can see: the shell's first, then those of files.
package struct VariableScope: Sendable {
  /// A variable's value and where it was set.
  struct Value: Sendable {
    var text: String
    var origin: SettingOrigin
  }

  private var values: [String: Value]
  /// The variables of the files being read; `values` takes precedence, and a later line wins.
  private var fromFiles: [String: Value] = [:]

  package init(shell: [String: String]) {
    values = shell.mapValues { Value(text: $0, origin: .shell) }
  }

  subscript(name: String) -> Value? { values[name] ?? fromFiles[name] }

  /// Sets a variable that is not set yet.
  mutating func add(_ name: String, _ text: String, at origin: SettingOrigin) {
    if values[name] == nil { values[name] = Value(text: text, origin: origin) }
  }

  /// Takes a line of a file; it does not change what is set outside the files.
  mutating func read(_ variable: DotEnvFile.Variable) {
    guard let text = variable.value else { return }
    fromFiles[variable.name] = Value(text: text, origin: variable.origin)
  }

  /// Ends a group of files, so that files read later have lower precedence.
  mutating func settle() {
    values.merge(fromFiles) { current, _ in current }
    fromFiles = [:]
  }
}
