import StackModel
import Diagnosis

extension StepText {
  // MARK: Prose

  /// The text as a sentence; an unknown placeholder becomes a description such as `the service`.
  func prose(_ scope: StepScope) -> String {
    let text = parts.map { part in
      switch part {
      case .text(let text): return text
      case .name(let name):
        if case .words(let words) = scope[name] { return words.joined(separator: ", ") }
        if name.hasSuffix("container"), let service = scope.service(as: nil), service.isNamed {
          return service.container ?? service.service
        }
        return "the \(UnknownName(name: name).lastPart.replacing("-", with: " "))"
      }
    }.joined()
    return text.split(whereSeparator: \.isWhitespace).joined(separator: " ")
  }

  // MARK: Commands

  /// The text as a command; throws for the first unknown placeholder.
  ///
  /// A value outside quotes is quoted. Inside quotes it may be parsed again as SQL, JSON or shell
  /// text, so a value that would need escaping counts as unknown.
  func command(_ scope: StepScope) throws(UnknownName) -> String {
    var result = ""
    var quotes = QuoteState()
    for part in parts {
      switch part {
      case .text(let text):
        quotes.consume(text)
        result += text
      case .name(let name):
        if let text = scope.values.shell[name] ?? ClientPassword.texts[name], !quotes.isOpen {
          result += try StepText(text).command(scope)
          continue
        }
        let known =
          scope.values.clusterCalls[name]?.line
          ?? scope.values.options[name].flatMap(ShellWord.line)
        if let known, !quotes.isOpen {
          result += known
          continue
        }
        guard let piece = scope[name], let value = Self.value(piece, isQuoted: quotes.isOpen) else {
          throw UnknownName(name: name)
        }
        result += value
      }
    }
    while result.last?.isNewline == true { result.removeLast() }
    return result
  }

  /// The cluster commands of a template whose lines each have only such a command, words and names.
  static func clusterCalls(in template: String, _ scope: StepScope) -> [ClusterCall]? {
    let lines = template.split(whereSeparator: \.isNewline)
    let calls = lines.compactMap { line -> ClusterCall? in
      let words = words(of: line)
      guard let name = words?.first.flatMap(onlyName), let call = scope.values.clusterCalls[name],
        let arguments = words?.dropFirst().map({ values(of: $0, scope) }), !arguments.contains(nil)
      else { return nil }
      return call.adding(arguments.flatMap { $0 ?? [] })
    }
    return calls.count == lines.count && !calls.isEmpty ? calls : nil
  }

  /// The words of a template's line, where `'a b'` is one; nil if only a shell can read the line.
  private static func words(of line: Substring) -> [String]? {
    guard !line.contains(where: "|&;<>()$`\\\"#*".contains) else { return nil }
    let pieces = line.split(separator: "'", omittingEmptySubsequences: false)
    return pieces.enumerated().flatMap { index, piece in
      index.isMultiple(of: 2) ? piece.split(separator: " ").map(String.init) : [String(piece)]
    }
  }

  private static func onlyName(in word: String) -> String? {
    let parts = StepText(word).parts
    if parts.count == 1, case .name(let name) = parts[0] { return name }
    return nil
  }

  private static func values(of word: String, _ scope: StepScope) -> [String]? {
    guard let name = onlyName(in: word) else { return StepText(word).names.isEmpty ? [word] : nil }
    if case .words(let words) = scope[name] { return words }
    return scope.values.options[name]
  }

  private static func value(_ piece: ShellPiece, isQuoted: Bool) -> String? {
    switch piece {
    case .command(let text): return isQuoted ? nil : text
    case .words(let words):
      if isQuoted {
        return words.allSatisfy { ShellWord.isSafe($0) && ShellWord.isPlain($0) }
          ? words.joined(separator: " ") : nil
      }
      let quoted = words.compactMap(ShellWord.quoted)
      return quoted.count == words.count ? quoted.joined(separator: " ") : nil
    }
  }
}

/// Tracks whether a position in shell text is inside quotes; `$( )` starts a new level.
private struct QuoteState {
  /// The open quotes and brackets, the innermost last.
  private var open: [Character] = []
  private var isEscaped = false
  private var last: Character?

  var isOpen: Bool { open.last.map { $0 != "(" } ?? false }

  mutating func consume(_ text: String) {
    for character in text {
      defer { last = character }
      if open.last == "'" {
        if character == "'" { open.removeLast() }
        continue
      }
      if isEscaped {
        isEscaped = false
        continue
      }
      switch character {
      case "\\": isEscaped = true
      case "(" where last == "$" || !isOpen: open.append(character)
      case ")" where open.last == "(": open.removeLast()
      case "\"" where open.last == "\"": open.removeLast()
      case "\"": open.append(character)
      case "'" where !isOpen: open.append(character)
      default: break
      }
    }
  }
}

/// A placeholder for which the evidence has no value.
struct UnknownName: Error, Equatable {
  var name: String

  /// `path` for `found.path`.
  var lastPart: String { name.split { ".:/".contains($0) }.last.map(String.init) ?? name }
}

/// The value of a placeholder in a command.
enum ShellPiece: Equatable {
  /// Untrusted values; each is quoted.
  case words([String])
  /// Shell text that was built of quoted words.
  case command(String)
}
