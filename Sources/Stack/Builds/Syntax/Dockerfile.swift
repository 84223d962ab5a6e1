import Basics

/// The instructions of a Dockerfile.
///
/// Reading never fails; an unknown keyword is kept as it is.
package struct Dockerfile: Sendable {
  package private(set) var instructions: [Instruction] = []
  /// False if a `# syntax=` directive names another frontend than Docker's, or the file is too long.
  package private(set) var isUnderstood: Bool = true
  /// A backslash, or what `# escape=` sets.
  private(set) var escape: Character = "\\"

  private static let maxBytes = 256 << 10
  private static let maxInstructions = 1000

  /// Whether a file has a usual name: `Dockerfile`, `Dockerfile.prod`, `api.dockerfile`.
  package static func isName(_ path: String) -> Bool {
    let words = (path.lastPathPart ?? "").lowercased().split(whereSeparator: "._-".contains)
    let hasKeyword = words.contains("dockerfile") || words.contains("containerfile")
    return hasKeyword && !["dockerignore", "md", "log", "txt"].contains(words.last)
  }

  package init(_ bytes: [UInt8]) {
    let byteOrderMark: [UInt8] = [0xEF, 0xBB, 0xBF]
    let content = Array(bytes.prefix(Self.maxBytes).trimmingPrefix(byteOrderMark))
    let lines = content.splitAtLineFeeds().map { line in
      String(decoding: line.last == 0x0D ? line.dropLast() : line, as: UTF8.self)
    }
    readDirectives(lines)
    var rest = lines[...].drop(while: Self.isBlankOrComment)
    while !rest.isEmpty, instructions.count < Self.maxInstructions {
      var instruction = takeInstruction(from: &rest)
      takeHeredocs(of: &instruction, from: &rest)
      if !instruction.keyword.isEmpty { instructions.append(instruction) }
      rest = rest.drop(while: Self.isBlankOrComment)
    }
    if !rest.isEmpty || bytes.count > Self.maxBytes { isUnderstood = false }
  }

  /// The values of all `ENV` and `ARG` instructions, with their variables left as they are.
  package var assignments: [(name: String, value: String)] {
    let lexer = WordLexer(escape: escape)
    return instructions.filter { instruction in ["ENV", "ARG"].contains(instruction.keyword) }
      .flatMap(lexer.assignments)
      .compactMap { name, value in value.map { value in (name, value) } }
  }

  /// Directives count only before any other line, be it a comment.
  private mutating func readDirectives(_ lines: [String]) {
    for line in lines {
      let compact = line.filter { character in !character.isWhitespace }.lowercased()
      switch compact.assignment {
      case ("#escape", let value)?: escape = value == "`" ? "`" : "\\"
      case ("#syntax", let value)?: isUnderstood = value.contains("docker/dockerfile")
      case ("#check", _)?: continue
      default: return
      }
    }
  }

  private static func isBlankOrComment(_ line: String) -> Bool {
    line.drop(while: \.isWhitespace).first ?? "#" == "#"
  }

  private func takeInstruction(from rest: inout ArraySlice<String>) -> Instruction {
    let first = rest.startIndex + 1
    var last = first
    var text = ""
    while let line = rest.popFirst() {
      if Self.isBlankOrComment(line) { continue }
      last = rest.startIndex
      let content = line[..<line.trimming(while: \.isWhitespace).endIndex]
      let isContinued = content.last == escape && content.dropLast().last != escape
      text += isContinued ? content.dropLast() : content
      if !isContinued { break }
    }
    return Instruction(text, lines: first...last)
  }

  private func takeHeredocs(of instruction: inout Instruction, from rest: inout ArraySlice<String>)
  {
    guard ["RUN", "COPY", "ADD", "ONBUILD"].contains(instruction.keyword),
      instruction.execWords == nil, instruction.arguments.containsBytes(of: "<<")
    else { return }
    for word in WordLexer(escape: escape).rawWords(
      instruction.arguments.replacing("<< ", with: "<<"))
    {
      let redirection = word.drop(while: \.isNumber)
      guard redirection.hasPrefix("<<") else { continue }
      let stripsTabs = redirection.hasPrefix("<<-")
      let name = redirection.dropFirst(stripsTabs ? 3 : 2).trimming(while: "\"'".contains)
      guard !name.isEmpty, !name.contains(where: "<)".contains) else { continue }
      let body = rest.prefix { line in
        line.drop { character in stripsTabs && character == "\t" } != name
      }
      rest = rest.dropFirst(body.count + 1)
      instruction.heredocs.append(body.joined(separator: "\n"))
      instruction.lines = instruction.lines.lowerBound...rest.startIndex
    }
  }
}
