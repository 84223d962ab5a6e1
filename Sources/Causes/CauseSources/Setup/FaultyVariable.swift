import Basics
import BuiltInPatterns
import ComposeFile
import FileMismatches
import Findings
import StackModel

/// A variable that an error misses or rejects.
struct FaultyVariable {
  enum State: String {
    case missing = "not set"
    case empty, invalid
  }

  let name: String
  let state: State
  /// What the program says about its value.
  var reason: String?
  /// Nil if the files do not set it, or are not known.
  var written: EnvironmentVariable?
}

extension ObservedStack {
  /// Every variable that an error is about, but for those that have got a value since.
  func faultyVariables(in line: DecisiveLine) -> [FaultyVariable] {
    let service = model.service(named: line.service)
    let lines = message(of: line)
    let named =
      Self.listedFields(in: lines) + lines.compactMap(Self.rejectedVariable) + missingKey(in: line)
    let found = named.isEmpty ? emptyVariables(behind: line, of: service) : named
    return found.distinct(by: \.name).compactMap { logged in
      guard let written = service?.variable(readAs: logged.name) else { return logged }
      guard written.value.isEmpty || logged.state == .invalid else { return nil }
      var variable = FaultyVariable(
        name: written.name, state: written.value.isEmpty ? .empty : .invalid)
      (variable.reason, variable.written) = (logged.reason, written)
      return variable
    }
  }

  /// The names of a list, each with its reason on the next line; a request's fields are listed alike.
  private static func listedFields(in lines: [String]) -> [FaultyVariable] {
    let isSettingsError = lines.contains(where: LookupWording.settingsList.matches)
    return zip(lines, lines.dropFirst()).compactMap { name, reason in
      guard name.isVariableName, isSettingsError || name == name.uppercased() else { return nil }
      if LookupWording.missingField.matches(reason) {
        return FaultyVariable(name: name.uppercased(), state: .missing)
      }
      guard LookupWording.invalidField.matches(reason) else { return nil }
      // The details in brackets repeat the value, which may be a secret.
      let words = reason.prefix { character in !"([:".contains(character) }.trimmingBlanks
      return FaultyVariable(name: name.uppercased(), state: .invalid, reason: words)
    }
  }

  private static func rejectedVariable(in line: String) -> FaultyVariable? {
    guard let name = LookupWording.invalidVariable.values(in: line)?["name"], name.isVariableName,
      name == name.uppercased()
    else { return nil }
    return FaultyVariable(
      name: name, state: LookupWording.emptyValue.matches(line) ? .empty : .invalid)
  }

  /// The key that an error misses, if its line of code asks the environment for it.
  private func missingKey(in line: DecisiveLine) -> [FaultyVariable] {
    guard let name = LookupWording.missingKey.values(in: line.evidence.text)?["name"],
      name.isVariableName, !BuiltInPatterns.words("setup/request-variables").contains(name),
      let code = code(of: line)?.text?.filter({ character in !"\"'".contains(character) }),
      BuiltInPatterns.words("setup/environment-tables").contains(where: { table in
        code.contains(table + name)
      })
    else { return [] }
    return [FaultyVariable(name: name, state: .missing)]
  }

  /// For an error about an empty value: the empty variables that its line of code reads, or that its place marks.
  private func emptyVariables(behind line: DecisiveLine, of service: ComposeService?)
    -> [FaultyVariable]
  {
    guard let service, LookupWording.emptyValue.matches(line.evidence.text) else { return [] }
    let read = (code(of: line)?.text ?? "").split { character in
      !character.isAlphanumeric(or: "_")
    }
    let marked = line.places.filter(\.isWrong).map(\.marked)
    return service.environment.filter { variable in
      variable.value.isEmpty
        && (read.contains(variable.name[...])
          || variable.unsetVariables.contains(where: marked.contains))
    }.map { variable in FaultyVariable(name: variable.name, state: .empty) }
  }
}

extension ComposeService {
  /// The variable behind a setting, which may have another case or a prefix such as `APP_`.
  fileprivate func variable(readAs name: String) -> EnvironmentVariable? {
    let prefixed = environment.filter { variable in variable.name.hasSuffix("_" + name) }
    return environment.first { variable in
      [variable.name, variable.name.uppercased()].contains(name)
    }
      ?? (prefixed.count == 1 && name.contains("_") ? prefixed[0] : nil)
  }
}

extension String {
  var isVariableName: Bool {
    first?.isLetter == true && count <= 100
      && allSatisfy { character in character.isAlphanumeric(or: "_") }
  }
}
