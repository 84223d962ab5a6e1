/// Follows the assignments, keys and calls of source code, to find the literals used as secrets.
struct StatementReader {
  /// A statement, an argument, or an element of a list or object.
  private struct Element {
    /// The name that was read last: `app.config["KEY"]` has three parts.
    var path: [ArraySlice<UInt8>] = []
    /// The name before it, which is the variable in `password string = …`.
    var earlierPath: [ArraySlice<UInt8>] = []
    /// The variable or key to which the rest of the element is assigned.
    var target: ArraySlice<UInt8>?
    var use: SecretUse?
    /// The use of the next literal alone, after a comparison or as a fallback.
    var operandUse: SecretUse?
  }

  /// The code between two brackets, or a whole file.
  private struct Scope {
    enum Kind { case block, group, list, index, call }

    var kind = Kind.block
    var function: CalledFunction?
    /// The target and the use of the element that contains the brackets.
    var outerTarget: ArraySlice<UInt8>?
    var outerUse: SecretUse?
    /// The role that the calls around the brackets give to a string.
    var role = Literal.Role.value
    /// Whether the statement is a call without parentheses that logs in, as in Ruby.
    var isInBareLogin = false
    var position = 0
    var firstString: ArraySlice<UInt8>?
    var element = Element()

    var presentRole: Literal.Role { isInBareLogin ? .login : role }
  }

  private let bytes: [UInt8]
  private let tokens: [SourceToken]
  private var scope = Scope()
  private var outerScopes: [Scope] = []
  private var secrets: [SecretSpan] = []
  /// Nil unless all strings are collected.
  private var lists: HarmlessWords?
  private var literals: [Literal] = []

  private static let maxNameBytes = 80
  private static let minSecretDigits = 6
  private static let memberOperators: Set<String> = [".", "->", "::"]
  private static let continuations: Set<String> = ["=", "=>", "||", "??", "?", "+", ".", "\\"]

  /// The literals among the tokens that are secret because of their statement.
  static func secrets(among tokens: [SourceToken], of bytes: [UInt8]) -> [SecretSpan] {
    var reader = StatementReader(tokens.filter { token in token.kind != .comment }, of: bytes)
    for index in reader.tokens.indices { reader.read(at: index) }
    return reader.secrets
  }

  /// Every string among the tokens, with what its statement says about it.
  static func literals(among tokens: [SourceToken], of bytes: [UInt8], _ lists: HarmlessWords)
    -> [Literal]
  {
    var reader = StatementReader(tokens.filter { token in token.kind != .comment }, of: bytes)
    reader.lists = lists
    for index in reader.tokens.indices { reader.read(at: index) }
    return reader.literals
  }

  private init(_ tokens: [SourceToken], of bytes: [UInt8]) {
    self.tokens = tokens
    self.bytes = bytes
  }

  /// The text of a name or symbol; empty for any other token.
  private func text(at index: Int) -> String {
    guard tokens.indices.contains(index), case let token = tokens[index],
      token.kind == .name || token.kind == .symbol
    else { return "" }
    return String(decoding: bytes[token.range], as: UTF8.self)
  }

  private mutating func read(at index: Int) {
    if beginsArgumentsOfLogin(at: index) { scope.isInBareLogin = true }
    switch tokens[index].kind {
    case .string: readString(at: index)
    case .number: readNumber(tokens[index])
    case .name, .symbol: readWord(at: index)
    case .lineEnd, .comment:
      guard !continuesStatement(at: index) else { return }
      if scope.kind == .block { scope.element = Element() }
      if text(at: index - 1) != "," { scope.isInBareLogin = false }
    }
  }

  /// Before a variable only a method counts, since `auth from` may be a part of an import.
  private func beginsArgumentsOfLogin(at index: Int) -> Bool {
    let (path, kind) = (scope.element.path, tokens[index].kind)
    guard let lists, index > 0, tokens[index - 1].kind == .name,
      kind == .string || kind == .name && path.count > 1
    else { return false }
    return CalledFunction(path: path).roleOfArguments(lists) == .login
  }

  private func continuesStatement(at lineEnd: Int) -> Bool {
    let (before, after) = (text(at: lineEnd - 1), text(at: lineEnd + 1))
    return Self.continuations.contains(before) || Self.continuations.contains(after)
      || after == ":" || (before == ":" && !outerScopes.isEmpty)
  }

  private mutating func readWord(at index: Int) {
    switch text(at: index) {
    case ",":
      scope.position += 1
      scope.element = Element()
    case ";", "return", "raise", "throw": scope.element = Element()
    // A closing tag ends text such as `Your password:`.
    case "<" where text(at: index + 1) == "/": scope.element = Element()
    case "(", "[", "{": openScope(text(at: index), after: text(at: index - 1))
    case ")", "]", "}": closeScope()
    case "=", ":=", "||=", "??=", "+=", "<-", ":", "=>": assign(with: text(at: index))
    case "==", "===", "!=", "!==", "||", "??", "?:", "or":
      scope.element.operandUse = SecretUse(path: scope.element.path)
      scope.element.path = []
    default:
      guard tokens[index].kind == .name else { return }
      let name = bytes[tokens[index].range].suffix(Self.maxNameBytes)
      if Self.memberOperators.contains(text(at: index - 1)) {
        scope.element.path = scope.element.path.suffix(1) + [name]
        return
      }
      scope.element.earlierPath = scope.element.path
      scope.element.path = [name]
      scope.element.operandUse = text(at: index - 1) == "define" ? SecretUse(path: [name]) : nil
    }
  }

  private mutating func assign(with symbol: String) {
    var element = scope.element
    let parent = scope.firstString ?? scope.outerTarget
    var use = SecretUse(path: (parent.map { name in [name] } ?? []) + element.path)
    let name = element.path.last?.lowercased
    if name == "string", symbol == "=" { use = SecretUse(path: element.earlierPath) }
    if name == "default" { use = use ?? scope.outerUse }
    // Neither a type annotation nor the colon of a conditional ends an assignment.
    if element.use?.isCertain != true { element.use = use }
    element.target = element.path.last ?? element.target
    element.path = []
    scope.element = element
  }

  private mutating func openScope(_ bracket: String, after previous: String) {
    let path = scope.element.path
    var inner = Scope(outerTarget: scope.element.target, outerUse: currentUse)
    switch bracket {
    case "(" where !path.isEmpty:
      let function = CalledFunction(path: path)
      (inner.kind, inner.function) = (.call, function)
      if function.isComparison { inner.outerUse = SecretUse(path: path.dropLast()) }
    case "(": inner.kind = .group
    case "[": inner.kind = path.isEmpty ? .list : .index
    default:
      // In Ruby, the block after `fetch("NAME")` gives the default.
      if path.first?.lowercased == "fetch", let use = SecretUse(path: path) ?? currentUse {
        (inner.kind, inner.outerUse) = (.group, use)
      }
    }
    // The body of a callback is no argument of the call that takes it.
    let isBody = bracket == "{" && [")", "=>"].contains(previous)
    let own = lists.flatMap { lists in inner.function?.roleOfArguments(lists) }
    inner.role = isBody ? .value : scope.presentRole == .login ? .login : own ?? scope.role
    outerScopes.append(scope)
    scope = inner
  }

  private mutating func closeScope() {
    guard let outer = outerScopes.popLast() else { return }
    let inner = scope
    scope = outer
    // Attributes in markup follow each other without a comma: `token={token} title="…"`.
    if inner.kind == .block { scope.element.use = nil }
    // `config["KEY"]` and `getenv("KEY")` stand for that setting.
    if inner.kind == .index || inner.function?.takesNameAndValue == true,
      let key = inner.firstString ?? inner.element.path.last
    {
      scope.element.path = scope.element.path.suffix(1) + [key]
    }
  }

  /// How a value at this point would be used.
  private var currentUse: SecretUse? {
    let own = [scope.element.use, scope.element.operandUse]
    let uses = (own + (scope.element.target == nil ? positionalUses : [])).compactMap(\.self)
    return uses.first(where: \.isCertain) ?? uses.first
  }

  private var positionalUses: [SecretUse?] {
    if scope.kind == .index { return [] }
    guard let function = scope.function else {
      // `auth=("user", "password")`.
      if scope.kind == .group, scope.position == 1,
        scope.outerTarget?.lowercased.hasSuffix("auth") == true
      {
        return [SecretUse(kind: .password)]
      }
      return [scope.kind == .group ? scope.outerUse : scope.outerUse?.uncertain]
    }
    let argument = function.use(ofArgument: scope.position)
    if function.takesNameAndValue, scope.position == 1 {
      let setting = scope.firstString.flatMap { name in SecretUse(path: [name]) }
      return [setting, scope.outerUse, argument]
    }
    let keepsUse = function.returnsItsArgument || function.isComparison
    return [keepsUse ? scope.outerUse : scope.outerUse?.uncertain, argument]
  }

  private mutating func readString(at index: Int) {
    let token = tokens[index]
    let name = bytes[token.range].suffix(Self.maxNameBytes)
    let isFirst = scope.element.target == nil && scope.element.path.isEmpty
    let isKey = isFirst && [":", "=>"].contains(text(at: index + 1))
    // In `secret = mode == "test" ? a : b`, the literal is not assigned.
    let isCompared = ["==", "===", "!=", "!=="].contains(text(at: index - 1))
    if !isKey, let use = isCompared ? scope.element.operandUse : currentUse {
      let partUse = token.interpolations.isEmpty ? use : use.uncertain
      for part in token.literalParts where partUse.hides(bytes[part]) {
        secrets.append(SecretSpan(range: part, kind: use.kind))
      }
    }
    if lists != nil { literals.append(literal(at: index, isKey: isKey, isCompared: isCompared)) }
    if isFirst, !isKey, scope.position == 0, scope.kind != .block { scope.firstString = name }
    scope.element.path = isKey ? [name] : []
    scope.element.operandUse = nil
  }

  private func literal(at index: Int, isKey: Bool, isCompared: Bool) -> Literal {
    let (element, outer) = (scope.element, scope.outerTarget ?? [])
    var literal = Literal(range: tokens[index].range, role: scope.presentRole, section: outer)
    let isFirstArgument = scope.position == 0 && element.target == nil
    // `cache.set("name", value)` has a second argument, and `builder.add("value")` has none.
    let isLookup =
      scope.function.map { function in
        function.takesNameAndValue && (function.readsSetting || text(at: index + 1) == ",")
      } ?? (scope.kind == .index && text(at: index + 1) == "]")
    // The colon of a condition, or of a choice between two values, makes no key.
    let isOperand = isCompared || ["?", "in"].contains(text(at: index - 1))
    if isKey && !isOperand || isFirstArgument && isLookup {
      literal.role = .key
    } else if tokens.indices.contains(index - 1), tokens[index - 1].kind == .name {
      // `import "name"`, `raise "message"`.
      literal.key = bytes[tokens[index - 1].range]
      if lists?.messaging.contains(literal.key.lowercased) == true { literal.role = .message }
    } else if let target = element.target {
      literal.key = isCompared ? [] : target
    } else if let function = scope.function {
      let isDefault = function.takesNameAndValue && scope.position == 1
      literal.key = isDefault ? scope.firstString ?? [] : isFirstArgument ? function.name : []
    } else if outer.isPlural {
      literal.key = outer
    }
    return literal
  }

  private mutating func readNumber(_ token: SourceToken) {
    guard token.range.count >= Self.minSecretDigits, let use = scope.element.use,
      use.kind == .password
    else { return }
    secrets.append(SecretSpan(range: token.range, kind: use.kind))
  }
}
