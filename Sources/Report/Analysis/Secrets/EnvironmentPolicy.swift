import Basics
import BuiltInPatterns
package import ComposeFile
import Redaction
import StackModel

/// Decides which parts of an env file's line any output may show.
///
/// Those are the variable's name, and a value that is known to describe how the stack is set up.
package struct EnvironmentPolicy {
  /// The words that the compose files, the containers and their connections show anyway.
  private let knownWords: Set<Substring>

  private static let harmlessNames = Set(BuiltInPatterns.sourceWords("harmless-variables"))
  private static let harmlessValues = Set(BuiltInPatterns.sourceWords("harmless-values"))
  private static let quantityWords = Set(BuiltInPatterns.sourceWords("quantity-variables"))
  private static let optionWords = Set(BuiltInPatterns.sourceWords("option-variables"))

  /// `names` are further harmless words, such as those of containers; `text` reads a compose file.
  package init(_ project: ComposeProject?, names: [String], text: (String) -> String?) {
    var redactor = Redactor()
    var known =
      names + (project?.files ?? []).compactMap(text).map { file in redactor.redact(file) }
    let stack = Stack(project)
    for service in project?.services ?? [] {
      known += [service.name, service.image?.value ?? ""] + service.volumes.compactMap(\.source)
      for port in service.ports {
        known += [port.published, port.target].compactMap { ports in ports?.first?.description }
      }
      for connection in stack.connections(of: service) {
        let parts = [connection.host, connection.port, connection.user, connection.database]
        known += parts.compactMap { part in part?.text }
      }
    }
    knownWords = Set(known.flatMap(Self.words))
  }

  /// The parts of a line to hide, in order: an unknown value, and a comment.
  package func secrets(in text: String) -> [Substring] {
    let line = EnvironmentLine(text)
    return [secretValue(of: line), line.comment].compactMap(\.self).filter(Self.needsHiding)
  }

  /// The hidden part of a value that is in use, which a log may repeat.
  func secretValue(in text: String) -> String? {
    let line = EnvironmentLine(text)
    guard !line.isCommentedOut, let value = secretValue(of: line), Self.needsHiding(value) else {
      return nil
    }
    return String(value)
  }

  private static func needsHiding(_ part: Substring) -> Bool {
    part.contains { character in character.isLetter || character.isNumber }
      && !Placeholder.occurs(in: String(part))
  }

  private func secretValue(of line: EnvironmentLine) -> Substring? {
    guard let name = line.name else { return line.value }
    if line.value.contains("://"), !line.value.contains(" ") { return secret(inURL: line.value) }
    return isHarmless(String(line.value), named: name.uppercased()) ? nil : line.value
  }

  private func isHarmless(_ value: String, named name: String) -> Bool {
    if name.hasPrefix("COMPOSE_") || namesOnlyKnownThings(value) { return true }
    // The redactor knows where the password of a connection string is.
    if value.contains(where: ";@".contains), !Redactor().credentials(in: value).isEmpty {
      return true
    }
    guard Redactor.keys(in: value).isEmpty else { return false }
    let words = name.split(separator: "_").map(String.init)
    if value.hasPrefix("-"), !Self.optionWords.isDisjoint(with: words) { return true }
    let endings = [1, 2].map { count in words.suffix(count).joined(separator: "_") }
    let isPath = ["/", "./", "../"].contains(where: value.hasPrefix)
    return Self.isQuantity(value, named: words)
      || Self.isPlain(value) && (isPath || endings.contains(where: Self.harmlessNames.contains))
  }

  /// Whether a value has only known words, their ports, and references to variables: `node1:7100,${PEER}`.
  private func namesOnlyKnownThings(_ value: String) -> Bool {
    Self.words(of: value).allSatisfy { word in
      let before = value[..<word.startIndex]
      return knownWords.contains(word) || Self.harmlessValues.contains(word.lowercased())
        || before.hasSuffix("${") || before.hasSuffix(":") && UInt16(word) != nil
        || before.hasSuffix("$")
          && word.allSatisfy { letter in letter.isUppercase || letter == "_" }
    }
  }

  /// A long number without a unit may be a code, unless it is round or its name says otherwise.
  private static func isQuantity(_ value: String, named words: [String]) -> Bool {
    let signless = value.trimmingPrefix("-")
    let digits = signless.prefix { character in character.isNumber || character == "." }
    let unit = signless.dropFirst(digits.count).lowercased()
    guard !digits.isEmpty, unit.count <= 3, unit.allSatisfy("kmgtibshd%".contains) else {
      return false
    }
    let isRound = Int(digits).map { number in
      number.isMultiple(of: 100) || number.isMultiple(of: 256)
    }
    return digits.count <= (unit.isEmpty ? 3 : 5) || digits.contains(".") || isRound == true
      || !quantityWords.isDisjoint(with: words)
  }

  /// A URL shows its server and database, and within the stack also its path; the redactor hides its password.
  private func secret(inURL url: Substring) -> Substring? {
    guard let scheme = url.firstRange(of: "://") else { return url }
    let rest = url[scheme.upperBound...]
    let login = rest.lastIndex(of: "@").map { sign in rest[...sign] } ?? ""
    let target = rest.dropFirst(login.count)
    let server = target.prefix { character in !"/?,".contains(character) }
    let isKnownLogin = login.contains(":") || namesOnlyKnownThings(String(login.dropLast()))
    guard isKnownLogin, Redactor.keys(in: String(server)).isEmpty else { return url }

    let tail = target[server.endIndex...].dropFirst()
    if target[server.endIndex...].first == ",", tail.contains("://") {
      return tail.split(separator: ",").contains { other in secret(inURL: other) != nil }
        ? tail : nil
    }
    guard Redactor.keys(in: String(tail)).isEmpty else { return tail }
    if !server.contains(".") || server.hasPrefix("127.") { return nil }
    let query = target.drop { character in character != "?" }
    return tail.dropLast(query.count).split(separator: "/").count > 1 ? tail : query.dropFirst()
  }

  private static func isPlain(_ value: String) -> Bool {
    value.allSatisfy { character in character.isAlphanumeric(or: "_-./:,*") }
  }

  private static func words(of text: String) -> [Substring] {
    text.split { character in character.isWhitespace || ":,/=\"'[]{}$".contains(character) }
  }
}
