import Analysis
import Basics
import ComposeFile
import Intake
import Redaction

/// Decides which parts of a project's files are secrets, and so are stored only as hashes.
struct ProjectSecrets {
  private let sources: SourceFolder
  private let policy: EnvironmentPolicy
  private var redactor = Redactor()

  /// A shorter word that nothing marks as a secret counts as a setting; so does a plain one of
  /// fewer than `plain` letters.
  private static let minBytes = (mixed: 8, plain: 12)

  /// Takes the files by their paths; a secret that one of them names is also found in the others.
  init(in texts: [String: String], of project: ComposeProject, _ sources: SourceFolder) {
    self.sources = sources
    policy = EnvironmentPolicy(project, names: []) { path in texts[path] }
    redactor.hidesUsers = false
    for (path, text) in texts.sorted(by: <) {
      redactor.learn(file: path, Array(text.utf8), isSecret: sources.holdsOnlySecrets(path))
      guard isEnvironment(path) else { continue }
      for line in Difference.lines(of: text) {
        for word in unknownWords(ofVariable: line) { redactor.learn(secret: String(word)) }
      }
    }
  }

  func sealed(_ text: String, of path: String, key: HashKey) -> SealedText {
    let bytes = Array(text.utf8)
    guard !sources.holdsOnlySecrets(path) else {
      return SealedText(sealing: [bytes.indices], of: bytes, key: key)
    }
    let words = bytes.splitAtLineFeeds().flatMap { line in
      suspectedWords(in: String(decoding: line, as: UTF8.self), of: path).flatMap { word in
        line.ranges(of: Array(word.utf8))
      }
    }
    let known = hiddenRanges(in: bytes, of: path)
    // In a URL, the host follows the password without a separator of words.
    let loginEnds = known.map(\.upperBound).filter { end in bytes[end...].first == UInt8(ascii: "@")
    }
    let suspected = words.map { word in
      word.lowerBound..<(loginEnds.first(where: word.contains) ?? word.upperBound)
    }
    return SealedText(sealing: known + suspected, of: bytes, key: key)
  }

  /// What the redactor hides, personal data too.
  private func hiddenRanges(in bytes: [UInt8], of path: String) -> [Range<Int>] {
    let syntax = FileSyntax(file: path, bytes)
    let ranges = redactor.hiddenRanges(in: bytes, as: syntax)
    return syntax != nil && !SourcePolicy.isCode(path)
      ? ranges + redactor.hiddenRanges(in: bytes) : ranges
  }

  /// The words of a line that may be secrets, although no name or format says so.
  private func suspectedWords(in line: String, of path: String) -> [String] {
    var words: [Substring] = []
    if isEnvironment(path) {
      words = unknownWords(ofVariable: line)
    } else if path.listsAccounts {
      let name = line.prefix { character in !":=".contains(character) && !character.isWhitespace }
      words = [line[name.endIndex...].dropFirst()]
    }
    var keys: [String] = []
    if line.utf8.contains(where: \.isDigit), !line.contains("image:") {
      keys = ChangedText.values(in: line).map(String.init).filter(Redactor.mayBeKey)
      keys += Redactor.keys(in: line)
    }
    return (words.map(String.init) + keys).filter { word in !word.isEmpty }.distinct()
  }

  private func isEnvironment(_ path: String) -> Bool { sources.policy.isEnvironment(path) }

  private func unknownWords(ofVariable line: String) -> [Substring] {
    policy.secrets(in: line).flatMap { part in part.split(whereSeparator: \.isWhitespace) }
      .filter { word in
        word.utf8.count >= (word.allSatisfy(\.isLetter) ? Self.minBytes.plain : Self.minBytes.mixed)
      }
  }
}

extension SourceFolder {
  /// Whether no line of a file may be shown or stored.
  func holdsOnlySecrets(_ path: String) -> Bool {
    isPrivate(path) || policy.refusal(ofFile: path) == .secret
  }
}

extension String {
  /// Whether it is the path of a file whose lines have a user's name and then the password.
  var listsAccounts: Bool { ["users", "passwd"].contains(where: hasSuffix) }
}
