import Basics
import ComposeFile
import Findings
import Intake
import Redaction
import StackModel

/// Compares the files of a project with earlier texts, each pair once for all services.
final class FileComparison {
  /// Changed lines that can be taken back by themselves.
  struct Hunk {
    let undo: Difference.Undo
    /// Without secrets.
    let lines: [RecentChange.Line]
    let isHidden: Bool
    let mistake: Difference.Mistake?
    /// What its text says against a revert.
    let hold: Difference.RevertObstacle?
    /// For a compose or env file, the project with this hunk alone taken back.
    let reverted: ComposeProject?
  }

  let key: HashKey
  private let project: ComposeProject
  private let folder: ProjectFolder
  private var texts: [String: String?] = [:]
  private var hunks: [[String]: [Hunk]?] = [:]
  private var bytesLeft = 1 << 20
  /// The earlier texts that differ, whose secrets a log may still hold.
  private(set) var formerTexts: [String] = []
  /// The lengths of the secrets that only good states have, by their hashes.
  private var sealedSecrets: [UInt64: Int] = [:]
  /// The texts of good states with their unchanged secrets, by path and name.
  private var opened: [[String]: String] = [:]
  private lazy var secrets: ProjectSecrets = ProjectSecrets(
    in: texts.compactMapValues(\.self), of: project, folder.sources(of: project))
  /// The project as the files alone give it, so that the shell's variables make no difference.
  private(set) lazy var written: ComposeProject = load([:])
  private lazy var redactor: Redactor = texts.sorted { $0.key < $1.key }
    .reduce(into: Redactor(isNumbered: false)) { $0.learn($1.value ?? "") }
  /// How often each word stands in the present files.
  private lazy var wordCounts: [String: Int] = texts.values.reduce(into: [:]) { counts, text in
    for word in (text ?? "").split(whereSeparator: { !$0.isLetter }) {
      counts[word.lowercased(), default: 0] += 1
    }
  }

  /// Stands for a line of a file of secrets; unlike a redacted line, it has no line end.
  private static let hiddenLine = "<secret>"
  private static let maxFileBytes = 128 << 10
  private static let maxHunks = 24
  /// Comparing takes quadratic time in the lines between the first and the last change.
  private static let maxComparedLines = 2500

  init(_ project: ComposeProject, _ folder: ProjectFolder, key: HashKey = HashKey()) {
    (self.project, self.folder, self.key) = (project, folder, key)
  }

  /// The secrets that the earlier texts had and the present ones lack; nil without any.
  var formerSecrets: HashedSecrets? {
    sealedSecrets.isEmpty ? nil : HashedSecrets(sealedSecrets, key: key)
  }

  /// A present text as it is stored; read all files first, since one may name the secret of another.
  func sealedText(of path: String) -> SealedText? {
    text(of: path).map { text in secrets.sealed(text, of: path, key: key) }
  }

  /// The text of a file in a good state, with a seal for each secret that has changed since.
  func formerText(of path: String, in state: GoodState, _ memory: ProjectMemory) -> String? {
    guard let name = state.files[path], let stored = memory.texts[name] else { return nil }
    if let known = opened[[path, name]] { return known }
    let present = text(of: path) ?? ""
    guard key.name(of: present) != name else { return present }
    let former = SealedText(stored).opened(by: present, key: key)
    sealedSecrets.merge(former.secrets) { first, _ in first }
    opened[[path, name]] = former.text
    return former.text
  }

  /// The present text of a small text file, as it was when it was first asked for.
  func text(of path: String) -> String? {
    if let known = texts[path] { return known }
    let bytes = folder.bytes(of: path, limit: min(Self.maxFileBytes, bytesLeft))
    let text = bytes.flatMap { $0.contains(0) ? nil : String(validating: $0, as: UTF8.self) }
    bytesLeft -= text?.utf8.count ?? 0
    texts[path] = .some(text)
    return text
  }

  private func load(_ edited: [String: [UInt8]]) -> ComposeProject {
    ComposeProject(
      files: project.mainFiles, profiles: ["*"], environmentFiles: project.environmentFiles
    ) { path in edited[path] ?? text(of: path).map { Array($0.utf8) } }
  }

  /// The changes of a file apart from comments; nil if it is gone, or too much of it differs.
  func hunks(of path: String, since former: String, isSettings: Bool) -> [Hunk]? {
    guard text(of: path) != former else { return [] }
    if let known = hunks[[path, former]] { return known }
    formerTexts.append(former)
    let found = text(of: path).flatMap { compare(path, former, $0, isSettings: isSettings) }
    hunks[[path, former]] = .some(found)
    return found
  }

  private func compare(_ path: String, _ former: String, _ present: String, isSettings: Bool)
    -> [Hunk]?
  {
    let (old, new, bytes) = (
      Difference.lines(of: former), Difference.lines(of: present), Array(present.utf8)
    )
    let same =
      zip(old, new).prefix { $0 == $1 }.count
      + zip(old.reversed(), new.reversed()).prefix { $0 == $1 }.count
    guard max(old.count, new.count) - same <= Self.maxComparedLines else { return nil }
    var pairs: [(old: Range<Int>, new: Range<Int>)] = []
    for change in LineChange.all(from: bytes, to: Array(former.utf8)) {
      let (gone, added) = (change.lines.indices, change.range)
      pairs += Self.divided(old[gone.clamped(to: old.indices)], new[added.clamped(to: new.indices)])
    }
    pairs.removeAll { (old[$0.old] + new[$0.new]).allSatisfy(Self.isRemark) }
    guard pairs.count <= Self.maxHunks else { return nil }
    redactor.learn(former)
    redactor.learn(present)
    for seal in SealedText(former).words { redactor.learn(secret: seal) }
    let changed = pairs.map { ChangedText(former: old[$0].joined(), present: new[$1].joined()) }
    for key in changed.flatMap(\.keys) {
      redactor.learn(secret: key)
      // Under this name the redactors of a report and of a bundle learn the key too.
      formerTexts.append("secret=\(key)\n")
    }
    let (shownOld, shownNew) = (shown(former, of: path), shown(present, of: path))
    return pairs.map { gone, added in
      let undo = Difference.Undo(
        start: added.lowerBound, present: new[added].joined(), former: old[gone].joined())
      let text = ChangedText(former: undo.former, present: undo.present)
      let restoresSecret =
        redactor.credentials(in: undo.former).contains { !Self.holds($0, in: undo.present) }
        || shownOld[gone].contains { $0.hasSuffix(Self.hiddenLine) }
        || SealedText(undo.former).hasSeals
      return Hunk(
        undo: undo,
        lines: Self.rows(shownOld[gone], isAdded: false)
          + Self.rows(shownNew[added], isAdded: true),
        isHidden: shownOld[gone] != old[gone] || shownNew[added] != new[added],
        mistake: max(gone.count, added.count) == 1 ? mistake(in: text) : nil,
        hold: restoresSecret ? .secret : text.pointsToOtherData ? .otherData : nil,
        reverted: isSettings ? undo.applied(to: bytes).map { load([path: $0]) } : nil)
    }
  }

  /// Divides adjacent changed lines into separate edits: pairs of settings, a line with another
  /// secret, or a mistyped line.
  private static func divided(_ old: ArraySlice<String>, _ new: ArraySlice<String>)
    -> [(old: Range<Int>, new: Range<Int>)]
  {
    if old.count == new.count, new.count <= 4 {
      return zip(old.indices, new.indices).map { ($0..<($0 + 1), $1..<($1 + 1)) }
    }
    for gone in old.indices.prefix(maxHunks) {
      guard let start = SealedText(old[gone]).start, start.contains(where: \.isLetter),
        let added = new.firstIndex(where: { $0.hasPrefix(start) })
      else { continue }
      return divided(old[..<gone], new[..<added]) + [(gone..<(gone + 1), added..<(added + 1))]
        + divided(old[(gone + 1)...], new[(added + 1)...])
    }
    for gone in old.indices.prefix(maxHunks) {
      let mistyped = new.indices.prefix(maxHunks).first {
        ChangedText(former: old[gone], present: new[$0]).spellings != nil
      }
      guard let added = mistyped else { continue }
      return [
        (old.startIndex..<gone, new.startIndex..<added), (gone..<(gone + 1), added..<(added + 1)),
        ((gone + 1)..<old.endIndex, (added + 1)..<new.endIndex),
      ]
    }
    return [(old.indices, new.indices)]
  }

  /// A respelling alone proves nothing, since the user may have corrected the former text.
  private func mistake(in text: ChangedText) -> Difference.Mistake? {
    guard let (old, new) = text.spellings else { return text.isSyntaxOnly ? .syntax : nil }
    let isProven =
      old.lowercased() != new.lowercased() && wordCounts[old.lowercased()] != nil
      && wordCounts[new.lowercased()] == 1
    return isProven ? .provenSpelling : .spelling
  }

  /// Whether a text has a secret as a whole, and not as the beginning or end of a longer one.
  private static func holds(_ secret: String, in text: String) -> Bool {
    text.ranges(of: secret).contains { range in
      [text[..<range.lowerBound].last, text[range.upperBound...].first].allSatisfy {
        $0.map { $0.isWhitespace || "\"'=:,;@&)]}<>".contains($0) } ?? true
      }
    }
  }

  /// The lines without secrets; only a whole file shows which of them are secret.
  private func shown(_ text: String, of path: String) -> [String] {
    let lines = Difference.lines(of: text)
    let bytes = Array(text.utf8)
    let hidden =
      SourcePolicy.isCode(path) ? redactor.redact(file: path, bytes) : redactor.redact(bytes)
    let redacted = Difference.lines(
      of: SealedText(String(decoding: hidden, as: UTF8.self)).showingSeals(as: Self.hiddenLine))
    guard !folder.sources(of: project).holdsOnlySecrets(path), !DataFiles.isNamedLikeRecords(path),
      redacted.count == lines.count
    else {
      return lines.map { _ in Self.hiddenLine }
    }
    guard path.listsAccounts else { return redacted }
    return redacted.map {
      "\($0.prefix { $0 != ":" && $0 != "=" && !$0.isWhitespace }) \(Self.hiddenLine)"
    }
  }

  private static func isRemark(_ line: String) -> Bool {
    let text = line.trimmingBlanks + " "
    return [" ", "# ", "// "].contains(where: text.hasPrefix)
  }

  private static func rows(_ lines: ArraySlice<String>, isAdded: Bool) -> [RecentChange.Line] {
    lines.indices.filter { !lines[$0].allSatisfy(\.isWhitespace) }.prefix(64).map { index in
      let text = lines[index].prefix(300).prefix { !$0.isNewline }
      return RecentChange.Line(number: index + 1, isAdded: isAdded, text: String(text))
    }
  }
}
