import Basics

/// How a file marks its values.
package enum LiteralSyntax: Sendable {
  case code(SourceLanguage)
  /// A shell script or a Dockerfile.
  case script
  /// Settings in which a line may begin with a directive, as in nginx.
  case directives
  /// Settings in which every key has a colon, as in YAML and JSON.
  case mappings
  case prose

  /// Judges by the name of a file and by its first bytes.
  package init(file path: String, _ bytes: [UInt8]) {
    let name = (path.lastPathPart ?? "").lowercased()
    let parts = name.split(separator: ".").map(String.init)
    let ending = parts.last ?? ""
    let interpreter = bytes[..<(bytes.has("#!", at: 0) ? bytes.run(from: 0) { $0 != 0x0a } : 0)]
    if let language = SourceLanguage(file: name) {
      self = .code(language)
    } else if ending == "sql" {
      self = .code(SourceLanguage(lineComments: ["--"], hasBlockComments: true))
    } else if ending == "pl"
      || ["python", "ruby", "perl"].contains(where: interpreter.lowercased.containsBytes)
    {
      self = .code(.python)
    } else if !interpreter.isEmpty || parts.contains(where: Self.scripts.contains) {
      self = .script
    } else if parts.first == "readme" {
      self = .prose
    } else {
      // The only line of a file without an ending is more likely a value than a directive.
      let isValue = parts.count == 1 && bytes.split(separator: 0x0a, maxSplits: 1).count == 1
      self = isValue || parts.contains(where: Self.mapped.contains) ? .mappings : .directives
    }
  }

  private static let scripts: Set<String> = [
    "sh", "bash", "zsh", "dockerfile", "containerfile", "makefile", "procfile", "crontab",
  ]
  private static let mapped: Set<String> = ["yaml", "yml", "json", "jsonc", "json5", "toml"]
}

/// The parts of a file's literals, values and comments that are not known to be harmless.
struct FileLiterals {
  struct Part {
    /// Within one line.
    let range: Range<Int>
    /// Whether its position makes it a credential, and its look does not speak against that.
    let isCredential: Bool
  }

  /// In order and without overlap.
  private(set) var parts: [Part] = []

  private static let minBytes = 3

  /// `names` are further harmless words in lower case.
  init(
    _ bytes: [UInt8], _ syntax: LiteralSyntax, _ lists: HarmlessWords, names: Set<String> = []
  ) {
    var text = bytes
    var known = KnownWords(lists: lists, names: names)
    let literals = Self.literals(in: &text, syntax, &known)
    let first = LiteralJudge(bytes: text, known: known)
    for key in literals where key.role == .key && !first.mayBeSecretKey(key) {
      // `get` takes the name of a setting, but also a URL.
      guard !text[key.range].contains("://".utf8) else { continue }
      known.names.formUnion(KnownWords.forms(of: text[key.range]))
    }
    let judge = LiteralJudge(bytes: text, known: known)
    var credentials: Set<Range<Int>> = []
    let spans = literals.flatMap { literal in
      if judge.isCredential(literal), !known.isHarmless(text[literal.range]) {
        credentials.insert(literal.range)
      }
      return judge.unknownParts(of: literal).map { range in SecretSpan(range: range, kind: .value) }
    }
    let pieces = SecretSpan.merged(spans).flatMap { span in
      text[span.range].split { byte in byte == MaskedText.filler || byte == 0x0a }
    }
    parts = pieces.map { piece in piece.trimming(while: \.isSpace) }
      .filter { piece in piece.count >= Self.minBytes && !KnownWords.words(of: piece).isEmpty }
      .map { piece in Part(range: piece.indices, isCredential: credentials.contains(piece.indices))
      }
  }

  /// Reads and masks the text, and adds the identifiers of source code to the known words.
  private static func literals(
    in text: inout [UInt8], _ syntax: LiteralSyntax, _ known: inout KnownWords
  ) -> [Literal] {
    let lines = text.split(separator: 0x0a).map(\.indices)
    switch syntax {
    case .code(let language):
      let tokens = Array(SourceLexer(text, language: language))
      let strings = StatementReader.literals(among: tokens, of: text, known.lists)
      for name in Set(tokens.filter { $0.kind == .name }.map { [text] token in text[token.range] })
      {
        known.names.formUnion(KnownWords.forms(of: name))
      }
      text = MaskedText.masking(text, hasPlainVariables: false)
      for index in tokens.flatMap(\.interpolations).joined() { text[index] = MaskedText.filler }
      let comments = tokens.filter { token in token.kind == .comment }
      return strings + comments.map { token in Literal(range: token.range, role: .comment) }
    case .script:
      text = MaskedText.masking(text, hasPlainVariables: true)
      var reader = ScriptReader(text, known.lists)
      for line in lines { reader.read(line: line) }
      return reader.literals
    case .directives, .mappings:
      let hasDirectives = if case .directives = syntax { true } else { false }
      text = MaskedText.masking(text, hasPlainVariables: hasDirectives)
      var reader = SettingsReader(text, hasDirectives: hasDirectives, known.lists)
      for line in lines { reader.read(line: line) }
      return reader.literals
    case .prose:
      text = MaskedText.masking(text, hasPlainVariables: true)
      return lines.map { line in Literal(range: line, role: .comment) }
    }
  }
}
