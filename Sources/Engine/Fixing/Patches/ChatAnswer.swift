import Basics
import BuiltInPatterns

/// The parts of a chat's answer, or of a plain diff; nothing in it is trusted.
struct ChatAnswer {
  /// The prose, and the code blocks that are neither diffs nor commands.
  private(set) var reason: String = ""
  /// Whether the prose has the label that the prompt asks for, as a program's noise has not.
  private(set) var statesCause: Bool = false
  private(set) var commands: [String] = []
  /// The paths that its author wants to see first.
  private(set) var wantedFiles: [String] = []
  private var reader = PatchReader()

  static let maxBytes: Int = 256 << 10
  static let causeLabel: String = "CAUSE:"
  static let requestLabel: String = "NEED:"
  private static let maxLines = 4000
  private static let shellLanguages = BuiltInPatterns.words("answers/shell-languages")
  private static let programs = BuiltInPatterns.words("answers/programs")

  init(_ bytes: [UInt8]) {
    guard bytes.count <= Self.maxBytes, bytes.splitAtLineFeeds().count <= Self.maxLines else {
      reader.refuse("the text has more than \(Self.maxLines) lines or \(Self.maxBytes >> 10) KiB")
      return
    }
    var lines = TextLines(bytes).texts[...]
    // A reasoning model begins with its drafts.
    if lines.first?.hasPrefix("<think>") == true {
      lines = lines.drop { line in !line.hasSuffix("</think>") }.dropFirst()
    }
    var prose: [String] = []
    while !lines.isEmpty {
      let outside = reader.read(Self.takeProse(from: &lines), isFenced: false)
      prose += outside.compactMap { line in readProse(line) }
      if let fence = lines.popFirst().flatMap(Fence.init) { prose += readBlock(fence, &lines) }
    }
    reason = prose.filter { line in !line.isEmpty }.joined(separator: "\n")
    commands = commands.distinct()
  }

  /// Whether it has a diff, or something that was meant as one.
  var hasDiff: Bool { !reader.patch.files.isEmpty || reader.refusal != nil }

  func patch() throws(PatchRefusal) -> Patch {
    if let refusal = reader.refusal { throw refusal }
    guard hasDiff else {
      throw PatchRefusal("the text has no unified diff, with lines --- and +++")
    }
    return reader.patch
  }

  private static func takeProse(from lines: inout ArraySlice<String>) -> [String] {
    var hasHunk = false
    let prose = lines.prefix { line in
      hasHunk = hasHunk || line.hasPrefix("@@")
      // The diff of a Markdown file has fences among its context.
      return Fence(line) == nil || hasHunk && line.hasPrefix(" ")
    }
    lines.removeFirst(prose.count)
    return Array(prose)
  }

  /// Returns what the line adds to the reason.
  private mutating func readProse(_ line: String) -> String? {
    if let paths = Self.text(of: line, after: Self.requestLabel) {
      wantedFiles += paths.split { character in " ,`".contains(character) }.map(String.init)
      return nil
    }
    if Self.isCommand(line) {
      commands.append(line.trimmingBlanks)
      return nil
    }
    let parts = line.split(separator: "`", omittingEmptySubsequences: false).map(String.init)
    let spans = stride(from: 1, to: parts.count - 1, by: 2).map { index in parts[index] }
    commands += spans.filter(Self.isCommand)
    let cause = Self.text(of: line, after: Self.causeLabel)
    if cause != nil { statesCause = true }
    return cause ?? line.trimmingBlanks
  }

  /// Takes a code block up to its closing fence, and returns what it adds to the reason.
  private mutating func readBlock(_ fence: Fence, _ lines: inout ArraySlice<String>) -> [String] {
    let block = lines.prefix { line in !fence.isClosed(by: line) }.map(fence.unindented)
    lines.removeFirst(block.count)
    let isClosed = lines.popFirst() != nil
    let others = reader.read(block, isFenced: true)
    let isDiff = others.count < block.count
    if isDiff, !isClosed { reader.refuse("the text ends inside its diff, so it was cut off") }
    if !isDiff, fence.language == "diff" {
      reader.refuse("a diff has no lines --- and +++ that name its file")
    }
    let isShell =
      Self.shellLanguages.contains(fence.language)
      || fence.language.isEmpty && others.contains(where: Self.isCommand)
    guard isShell else { return others.compactMap { line in readProse(line) } }
    commands += others.map(\.trimmingBlanks).filter { line in !line.isEmpty && line.first != "#" }
    return []
  }

  private static func isCommand(_ text: String) -> Bool {
    let words = text.split(separator: " ")
    return words.count > 1 && programs.contains(String(words[0]))
  }

  /// The rest of a line that begins with a label, which Markdown may emphasise.
  private static func text(of line: String, after label: String) -> String? {
    let plain = line.drop { character in "*# ".contains(character) }
    guard plain.prefix(label.count).uppercased() == label else { return nil }
    return plain.dropFirst(label.count).trimmingPrefix("**").trimmingBlanks
  }
}

/// The line that opens or closes a code block in Markdown.
private struct Fence {
  let language: String
  private let indent: Int
  private let marks: Substring

  init?(_ line: String) {
    indent = line.indentation.count
    let text = line.dropFirst(indent)
    guard text.hasPrefix("```") || text.hasPrefix("~~~") else { return nil }
    marks = text.prefix { character in character == text.first }
    language = text.dropFirst(marks.count).trimmingBlanks.lowercased()
  }

  func isClosed(by line: String) -> Bool {
    guard let other = Fence(line) else { return false }
    return other.language.isEmpty && other.indent <= indent && other.marks.hasPrefix(marks)
  }

  func unindented(_ line: String) -> String {
    String(line.dropFirst(min(indent, line.indentation.count)))
  }
}

extension String {
  /// The white space with which a line begins.
  var indentation: Substring { prefix(while: \.isWhitespace) }
}

extension TextLines {
  var texts: [String] { lines.map { line in String(decoding: line.text, as: UTF8.self) } }
}
