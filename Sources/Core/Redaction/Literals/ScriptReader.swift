import Basics

/// Tells the commands of a shell script or a Dockerfile from their arguments.
struct ScriptReader {
  private let bytes: [UInt8]
  private let words: HarmlessWords
  private var own: [Literal] = []
  /// The role of the present command's arguments; nil before the command.
  private var arguments: Literal.Role?
  /// The word before, which may be the option that takes this one.
  private var previous: ArraySlice<UInt8> = []
  /// The word that ends the present here document.
  private var documentEnd: ArraySlice<UInt8>?
  private var documents: SettingsReader

  private static let declarations: Set<String> = ["env", "arg", "export", "local", "unset", "for"]

  var literals: [Literal] { own + documents.literals }

  init(_ bytes: [UInt8], _ words: HarmlessWords) {
    (self.bytes, self.words) = (bytes, words)
    documents = SettingsReader(bytes, hasDirectives: true, words)
  }

  mutating func read(line range: Range<Int>) {
    if let documentEnd {
      guard bytes[range].trimming(while: \.isSpace) == documentEnd else {
        return documents.read(line: range)
      }
      self.documentEnd = nil
      return
    }
    let line = LineWords(range, of: bytes)
    for index in line.tokens.indices { read(at: index, of: line) }
    if let text = line.comment, !bytes.has("#!", at: line.end) {
      own.append(Literal(range: text, role: .comment))
    }
    guard let last = line.tokens.last, bytes[last.range].last?.isBackslash != true else { return }
    (arguments, previous) = (nil, [])
  }

  private mutating func read(at index: Int, of line: LineWords) {
    let token = line.tokens[index]
    let text = bytes[token.range]
    guard token.mark == nil else {
      let isList = token.isMark("(") && line.has("=", at: index - 1)
      if token.isMark(";|&({`") { (arguments, previous) = (isList ? .value : nil, []) }
      return
    }
    guard !text.allSatisfy(\.isBackslash) else { return }
    defer { previous = text }
    if line.has("<", at: index - 1), line.has("<", at: index - 2), !line.has("<", at: index - 3) {
      // The document after a bare `RUN` is a script.
      if arguments != nil { documentEnd = text.drop { byte in byte == UInt8(ascii: "-") } }
    } else if line.has("=", at: index - 1) {
      add(token.range, arguments == .login ? .login : .value)
    } else if line.isAssigned(at: index, in: bytes) && !token.isQuoted
      || Self.declarations.contains(previous.lowercased)
    {
      own.append(Literal(range: token.range, role: .key))
      if !line.has("=", at: index + 1) { arguments = arguments ?? .value }
    } else if text.first == UInt8(ascii: "-"), !text.contains(where: \.isSpace) {
      readOption(text)
    } else if let arguments {
      add(token.range, arguments)
      if words.login.contains(text.lowercased), arguments != .message { self.arguments = .login }
    } else {
      // A pattern of `case` and a string stand where a command could.
      let isValue =
        token.isQuoted && !line.has("[", at: index - 1) || index == 0 && line.has(")|", at: 1)
      own.append(Literal(range: token.range, role: isValue ? .value : .key))
      arguments = role(ofArgumentsOf: text)
    }
  }

  /// A value may be attached to a short option: `-pVALUE`.
  private mutating func readOption(_ text: ArraySlice<UInt8>) {
    let isLong = text.starts(with: "--".utf8) || text.count <= 6 || arguments == .name
    own.append(Literal(range: text.dropFirst().indices, role: isLong ? .key : .value))
  }

  private mutating func add(_ range: Range<Int>, _ role: Literal.Role) {
    // A package manager takes passwords too.
    let mayBeSecret =
      previous.elementsEqual("-p".utf8)
      || previous.first == UInt8(ascii: "-")
        && SecretNames.words(of: previous).contains(where: words.isCue)
    own.append(
      Literal(range: range, role: role == .name && mayBeSecret ? .value : role, key: previous))
  }

  private func role(ofArgumentsOf command: ArraySlice<UInt8>) -> Literal.Role? {
    let name = command.split(separator: UInt8(ascii: "/")).last?.lowercased ?? ""
    if words.commandPrefixes.contains(name) { return nil }
    if words.namingCommands.contains(name) || command.elementsEqual("FROM".utf8) { return .name }
    if words.messaging.contains(name) { return .message }
    return words.login.contains(name) ? .login : .value
  }
}
