import Basics
import Builds
package import ComposeFile

/// The env files that a project lacks, or the lines that they lack, filled in from the stack itself.
///
/// No value of the user changes, and a server that may have data gets no new login.
package struct EnvironmentDraft {
  /// The variables that have got a value, and those among them that are a new secret.
  package private(set) var filled: [String] = []
  package private(set) var generated: [String] = []
  /// The new secrets for which stored data may need an earlier value.
  package private(set) var possiblyReplaced: [String] = []
  /// The variables that only the user knows, and those among them without which nothing starts.
  package private(set) var leftToUser: [String] = []
  package private(set) var blocking: [String] = []
  /// The servers whose logins are left to the user.
  package private(set) var serversWithLogin: [String] = []

  private let stack: Stack
  private let facts: SetupFacts
  private var texts: [EnvironmentText] = []

  private typealias Slot = (file: Int, name: String)

  private static let maxFiles = 8
  private static let maxVariables = 200

  /// `named` are the variables that an error misses, and `opened` a file that a program reads itself.
  ///
  /// `hadValue` tells whether a variable is known to have been set before; no such key is generated.
  package init(
    for stack: Stack, _ facts: SetupFacts, named: [String] = [], opened: String? = nil,
    hadValue: (String) -> Bool = { _ in false }
  ) {
    self.stack = stack
    self.facts = facts
    texts = stack.project.variableFiles.prefix(Self.maxFiles).map { path in
      if let bytes = stack.files.readFile?(path) {
        return EnvironmentText(path, bytes, isNew: false)
      }
      return template(of: path) ?? EnvironmentText(path, [], isNew: true)
    }
    // Compose does without an `.env` from which it needs nothing.
    texts.removeAll { [self] text in
      !stack.services.contains { service in service.takes(text.path) }
        && unsetUses(of: text.path).isEmpty && text.path != opened
    }
    let slots = texts.indices.flatMap { file in
      wanted(in: texts[file], named).map { name in Slot(file, name) }
    }
    let others = fillLogins(slots)
    fillOthers(others, named: named, hadValue: hadValue)
    // A login is compared only once its host is right.
    for _ in 1...3 where texts.contains(where: \.isNew) { correctTemplates() }
  }

  /// The files that differ from the project's, with marks for the new secrets.
  package var files: [String: [UInt8]] {
    var files: [String: [UInt8]] = [:]
    for text in texts where text.bytes != stack.files.readFile?(text.path) {
      let bytes = text.bytes.isEmpty ? Array("# NAME=value\n".utf8) : text.bytes
      files[text.path] = generated.indices.reduce(bytes) { bytes, index in
        bytes.replacing(Self.token(index + 1).utf8, with: GeneratedSecret.mark(index + 1).utf8)
      }
    }
    return files
  }

  /// The stack with these files.
  package var draftedStack: Stack {
    let read: ComposeProject.FileReader = { [texts, stack] path in
      texts.first { text in text.path == path }?.bytes ?? stack.files.readFile?(path)
    }
    let project = ComposeProject(
      files: stack.project.mainFiles, profiles: stack.services.flatMap(\.profiles).map(\.value),
      environmentFiles: stack.project.environmentFiles, readFile: read)
    var files = InputFiles(paths: stack.files.paths, readFile: read)
    files.listing = stack.files.listing
    return Stack(project, files: files)
  }

  // MARK: What is wanted

  private func template(of path: String) -> EnvironmentText? {
    guard let template = facts.templates[path], let bytes = stack.files.readFile?(template) else {
      return nil
    }
    return EnvironmentText(path, bytes, isNew: true)
  }

  /// The variables that the compose files take from a file, and that nothing sets.
  private func unsetUses(of path: String) -> [String] {
    guard path == stack.project.environmentFiles.last else { return [] }
    return stack.project.unsetVariables.filter { name in !facts.shellVariables.contains(name) }
  }

  /// The variables that the sources of a file's services read, and that they get nowhere else.
  private func reads(from path: String) -> [SetupFacts.Variable] {
    stack.services.filter { service in service.takes(path) }.flatMap { service in
      let ofImage = stack.build(of: service.name)?.image?.process.environment ?? [:]
      let otherFiles = texts.filter { text in text.path != path && service.takes(text.path) }
      return (facts.variables[service.name] ?? []).filter { variable in
        service.node[path: ["environment", variable.name]] == nil && ofImage[variable.name] == nil
          && otherFiles.allSatisfy { text in text.value(of: variable.name) == nil }
      }
    }
  }

  /// A file of the user gets only what is needed, since the rest of a template may switch on anything.
  private func wanted(in text: EnvironmentText, _ named: [String]) -> [String] {
    let values = VariableValues(stack: draftedStack)
    let readers = values.stack.services.filter { service in service.takes(text.path) }
    let read = reads(from: text.path)
    var names =
      unsetUses(of: text.path) + read.filter { variable in !variable.hasDefault }.map(\.name)
    if text.isNew {
      names =
        text.names + names + read.map(\.name).filter { name in values.meaning(of: name) != nil }
    } else {
      let known = names + (template(of: text.path)?.names ?? [])
      names =
        names.filter { name in values.meaning(of: name) != nil || isRequired(name) }
        + named.filter(known.contains)
    }
    names += readers.flatMap(values.firstStartVariables)
    return Array(names.distinct().filter(text.isOpen).prefix(Self.maxVariables))
  }

  private func isRequired(_ name: String) -> Bool {
    let invalidating = stack.project.warnings.compactMap(stack.project.unsetVariable)
    return invalidating.map(\.name).contains(name)
      || stack.project.variables.contains { use in
        if case .required = use.outcome { use.name == name } else { false }
      }
  }

  // MARK: Filling in

  /// A plain word, which the stack model can carry into addresses.
  private static func token(_ number: Int) -> String { "generated\(number)secret" }

  private func hasNoData(_ service: ComposeService) -> Bool {
    facts.servicesWithoutData?.contains(service.name) == true
  }

  private mutating func newSecret(for name: String) -> String? {
    if !generated.contains(name), GeneratedSecret.numbers.contains(generated.count + 1) {
      generated.append(name)
    }
    return generated.firstIndex(of: name).map { index in Self.token(index + 1) }
  }

  private mutating func fill(_ slot: Slot, with value: String?) {
    if let value, texts[slot.file].set(slot.name, to: value) { return filled.append(slot.name) }
    leftToUser.append(slot.name)
    if isRequired(slot.name) { blocking.append(slot.name) }
    // A program may take an empty value for no password, where it refuses an unset one.
    if texts[slot.file].isNew, texts[slot.file].value(of: slot.name) == nil {
      texts[slot.file].append("# \(slot.name)=")
    }
  }

  /// Returns the slots that are no part of a server's login.
  private mutating func fillLogins(_ slots: [Slot]) -> [Slot] {
    let values = VariableValues(stack: draftedStack)
    var others: [Slot] = []
    for slot in slots {
      guard let login = values.login(setBy: slot.name, in: texts[slot.file].path) else {
        others.append(slot)
        continue
      }
      guard hasNoData(login.server) else {
        fill(slot, with: nil)
        blocking.append(slot.name)
        serversWithLogin.append(login.server.name)
        continue
      }
      fill(slot, with: values.value(of: login) ?? newSecret(for: slot.name))
    }
    return others
  }

  private mutating func fillOthers(_ slots: [Slot], named: [String], hadValue: (String) -> Bool) {
    let values = VariableValues(stack: draftedStack)
    let services = values.stack.services
    for slot in slots {
      let path = texts[slot.file].path
      let names =
        services.flatMap { service in values.names(of: slot.name, in: path, for: service) } + [
          slot.name
        ]
      let ownFirst = services.filter { service in service.product == nil } + services
      let packages = services.flatMap { service in
        let isReader = !values.names(of: slot.name, in: path, for: service).isEmpty
        return isReader ? facts.clientPackages?[service.name] ?? [] : []
      }
      let meaning = names.firstResult(values.meaning)
      if let meaning, serversWithLogin.contains(meaning.server.name),
        ![.host, .port, .driver].contains(meaning.role)
      {
        fill(slot, with: nil)
      } else if let address = names.firstResult({ name in values.address(name, for: packages) }) {
        fill(slot, with: address)
      } else if names.contains(where: VariableValues.isOwnSecret) {
        if services.allSatisfy(hasNoData) {
          fill(slot, with: newSecret(for: slot.name))
        } else {
          fillKeyBesideData(
            slot, preventsStart: named.contains(slot.name),
            hadValue: names.contains(where: hadValue))
        }
      } else if let template = template(of: path), !template.isOpen(slot.name),
        !SecretName.isSecret(slot.name),
        let written = template.written(slot.name)
      {
        texts[slot.file].write(slot.name, written)
        filled.append(slot.name)
      } else {
        let own = ownFirst.firstResult { service in values.ownAddress(slot.name, of: service) }
        let neighbours = texts[slot.file].names + reads(from: path).map(\.name)
        fill(slot, with: own ?? values.listeningPort(slot.name, in: path, beside: neighbours))
      }
    }
  }

  /// Stored data may be signed or encrypted with an earlier key, so any sign of one prevents a new key.
  private mutating func fillKeyBesideData(_ slot: Slot, preventsStart: Bool, hadValue: Bool) {
    let isSetElsewhere = stack.services.contains { service in
      service[environment: slot.name]?.value.isEmpty == false
    }
    guard preventsStart, !hadValue, !isSetElsewhere else { return fill(slot, with: nil) }
    possiblyReplaced.append(slot.name)
    fill(slot, with: newSecret(for: slot.name))
  }

  /// Templates are often written for a start without containers, with `localhost` as the host.
  private mutating func correctTemplates() {
    let values = VariableValues(stack: draftedStack)
    for mismatch in values.stack.mismatches
    where mismatch.connection != nil && mismatch.certainty > .doubtful {
      for correction in mismatch.corrections
      where values.meaning(of: correction.wrong.setting.name) != nil {
        for file in texts.indices where texts[file].isNew { apply(correction, to: file, values) }
      }
    }
  }

  private mutating func apply(
    _ correction: SettingMismatch.Correction, to file: Int, _ values: VariableValues
  ) {
    let setting = correction.wrong.setting
    let text = texts[file]
    var whole = Array(setting.text.utf8)
    whole.replaceSubrange(correction.wrong.range, with: correction.text.utf8)
    let names =
      setting.variables.map(\.name) + (setting.origin.file == text.path ? [setting.name] : [])
    for name in names where values.login(setBy: name, in: text.path) == nil {
      if text.value(of: name) == correction.wrong.raw {
        return fill((file, name), with: correction.text)
      }
      if text.value(of: name) == setting.text {
        return fill((file, name), with: String(decoding: whole, as: UTF8.self))
      }
    }
  }
}

extension ComposeProject {
  /// The env files within the project that its active services need, or that fill its variables.
  package var variableFiles: [String] {
    let named = services.filter(\.isActive).flatMap(\.environmentFiles).filter { file in
      file.isRequired || file.exists
    }
    return (environmentFiles + named.map(\.path)).compactMap { path in ProjectPath.joined("", path)
    }.distinct()
  }

  /// The variable without a value that makes a setting invalid, as in `"80:${PORT}"`.
  package func unsetVariable(causing warning: ComposeWarning) -> VariableUse? {
    guard [.wrongValue, .wrongType].contains(warning.kind) else { return nil }
    return variables.first { use in
      use.lacksValue && use.origin.file == warning.file && use.origin.line == warning.line
    }
  }

  /// The variables without a value that the files use or pass on.
  package var unsetVariables: [String] {
    variables.filter(\.lacksValue).map(\.name)
      + services.filter(\.isActive).flatMap(\.unsetPassThroughs).map(\.value)
  }
}
