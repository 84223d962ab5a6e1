import Basics
import Platform
import Redaction
import ReportModel

/// The last change of the files in a git checkout.
///
/// Only `cat-file` and `rev-list` run. They start no filter, hook, pager or diff program, whatever
/// the repository configures, and no protocol is allowed by which they could fetch an object.
final class GitHistory {
  /// A changed line, with the line of the present file that it is or follows.
  typealias Line = (line: RecentChange.Line, anchor: Int)
  typealias Change = (lines: [Line], commit: String?)

  private let folder: ProjectFolder
  private let environment: [String: String]
  private var changes: [String: Change?] = [:]

  private static let maxFiles = 12
  /// Comparing takes quadratic time in the lines between the first and the last change.
  private static let maxComparedLines = 1500

  /// Nil outside of a checkout.
  init?(_ folder: ProjectFolder, _ environment: [String: String]) {
    let parts = folder.path.split(separator: "/")
    let above = (0...parts.count).map { "/" + parts.prefix($0).joined(separator: "/") }
    guard above.contains(where: { FileSystem.kind(of: $0 + "/.git") != nil }) else { return nil }
    self.folder = folder
    self.environment = environment.filter { ["PATH", "HOME"].contains($0.key) }.merging([
      "GIT_ALLOW_PROTOCOL": "none", "GIT_NO_LAZY_FETCH": "1", "GIT_TERMINAL_PROMPT": "0",
      "GIT_OPTIONAL_LOCKS": "0", "GIT_LITERAL_PATHSPECS": "1",
    ]) { $1 }
  }

  /// The lines that are not committed, or else those of the file's last commit, without secrets.
  ///
  /// Nil for a file that git does not track. A file with only one version has no lines.
  func change(of name: String) -> Change? {
    if let known = changes[name] { return known }
    guard changes.count < Self.maxFiles, !SecretFiles.isSecret(name) else { return nil }
    let change = read(name)
    changes[name] = .some(change)
    return change
  }

  private func read(_ name: String) -> Change? {
    guard let now = folder.text(of: name), let head = git("cat-file", "blob", "HEAD:./\(name)")
    else { return nil }
    guard now == head else { return Self.lines(from: head, to: now).map { ($0, nil) } }
    guard let commit = git("rev-list", "-1", "HEAD", "--", name)?.trimmingBlanks,
      commit.allSatisfy(\.isHexDigit), let old = git("cat-file", "blob", "\(commit)^:./\(name)")
    else { return ([], nil) }
    return Self.lines(from: old, to: now).map { ($0, String(commit.prefix(7))) }
  }

  private func git(_ arguments: String...) -> String? {
    let start = ["git", "--no-pager", "-c", "core.fsmonitor=false", "-C", folder.path]
    let job = ProcessBatch.Job(start + arguments, timeout: 3, maxOutputBytes: 512 << 10)
    let result = ProcessBatch(environment: environment).run(job)
    guard result.status == 0 else { return nil }
    return String(decoding: result.output.filter { $0 != 0x0D }, as: UTF8.self)
  }

  /// The changed lines; nil if there are too many, or if a secret spans several lines.
  static func lines(from old: String, to new: String) -> [Line]? {
    func split(_ text: String) -> [Substring] {
      text.split(separator: "\n", omittingEmptySubsequences: false)
    }
    // Only a whole file shows which of its lines are secret.
    var redactor = Redactor(isNumbered: false)
    redactor.learn(old)
    redactor.learn(new)
    let (before, after) = (split(old), split(new))
    let (shownBefore, shownAfter) = (split(redactor.redact(old)), split(redactor.redact(new)))
    let start = zip(before, after).prefix { $0 == $1 }.count
    let end = zip(before[start...].reversed(), after[start...].reversed()).prefix { $0 == $1 }.count
    let (gone, added) = (
      Array(before[start...].dropLast(end)), Array(after[start...].dropLast(end))
    )
    guard shownBefore.count == before.count, shownAfter.count == after.count,
      max(gone.count, added.count) <= maxComparedLines
    else { return nil }
    var (removals, insertions): (Set<Int>, Set<Int>) = ([], [])
    for step in added.difference(from: gone) {
      switch step {
      case .remove(let offset, _, _): removals.insert(start + offset)
      case .insert(let offset, _, _): insertions.insert(start + offset)
      }
    }
    var lines: [Line] = []
    var (oldIndex, newIndex) = (start, start)
    while oldIndex < start + gone.count || newIndex < start + added.count {
      if removals.contains(oldIndex) {
        let line = line(oldIndex, of: shownBefore, isAdded: false)
        lines.append((line, insertions.contains(newIndex) ? newIndex + 1 : newIndex))
        oldIndex += 1
      } else if insertions.contains(newIndex) {
        lines.append((line(newIndex, of: shownAfter, isAdded: true), newIndex + 1))
        newIndex += 1
      } else {
        (oldIndex, newIndex) = (oldIndex + 1, newIndex + 1)
      }
    }
    return lines.filter { !$0.line.text.allSatisfy(\.isWhitespace) }
  }

  private static func line(_ index: Int, of lines: [Substring], isAdded: Bool) -> RecentChange.Line
  {
    RecentChange.Line(number: index + 1, isAdded: isAdded, text: String(lines[index].prefix(300)))
  }
}
