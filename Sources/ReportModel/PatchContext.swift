package import Diagnosis

/// A unified diff whose context shows no secret and that still applies.
package struct PatchContext {
  /// The diff, its hunks cut so that no context line holds a secret.
  package private(set) var patch = ""
  /// The number of added or removed lines that hold a secret, which trimming cannot remove.
  package private(set) var exposed = 0
  private let holdsSecret: (String) -> Bool

  /// - Parameters:
  ///   - original: A unified diff.
  ///   - holdsSecret: Whether one line (without its mark) must not be shown.
  package init(_ original: String, holdsSecret: @escaping (String) -> Bool) {
    self.holdsSecret = holdsSecret
    var hunk: Hunk?
    for line in original.split(separator: "\n", omittingEmptySubsequences: false) {
      if let start = Hunk(header: line) {
        flush(&hunk)
        hunk = start
      } else if hunk?.isComplete == false || line.hasPrefix("\\") && hunk != nil {
        hunk?.append(line)
      } else {
        flush(&hunk)
        patch += line + "\n"
      }
    }
    flush(&hunk)
    while patch.hasSuffix("\n\n") { patch.removeLast() }
  }

  private mutating func flush(_ hunk: inout Hunk?) {
    guard let whole = hunk else { return }
    hunk = nil
    let secrets = whole.lines.filter { holdsSecret(String($0.dropFirst())) }
    exposed += secrets.count { !$0.isContext }
    guard secrets.contains(where: \.isContext) || holdsSecret(whole.section) else {
      patch += whole.text
      return
    }
    patch += whole.parts { $0.isContext && holdsSecret(String($0.dropFirst())) }.map(\.text)
      .joined()
  }
}

extension Remedy {
  /// Cuts the diff's context around hidden lines; if a changed line is one, the diff is left out.
  ///
  /// - Returns: The note on a diff that was left out.
  package mutating func cutPatch(around isHidden: @escaping (String) -> Bool) -> [String] {
    guard let context = patch.map({ PatchContext($0, holdsSecret: isHidden) }) else { return [] }
    patch = context.exposed == 0 ? context.patch : nil
    guard patch == nil else { return [] }
    replaceDiff()
    return [
      "The diff of \(file ?? "the compose file") is left out: it changes a line with a secret. "
        + "The script of logtriage fix makes the edit."
    ]
  }
}

/// One hunk of a unified diff; line numbers are 1-based.
private struct Hunk {
  var oldStart: Int
  var newStart: Int
  /// The number of lines that the header announces and that are not read yet.
  private var oldLeft = 0
  private var newLeft = 0
  var section = ""
  var lines: [Substring] = []

  init?(header: Substring) {
    guard header.hasPrefix("@@ -"), let end = header.dropFirst(4).firstRange(of: " @@") else {
      return nil
    }
    let ranges = header.dropFirst(4)[..<end.lowerBound].split(separator: " ")
    guard ranges.count == 2, let old = Self.range(ranges[0]),
      let new = Self.range(ranges[1].dropFirst())
    else { return nil }
    (oldStart, oldLeft) = old
    (newStart, newLeft) = new
    section = String(header[end.upperBound...])
  }

  private init(oldStart: Int, newStart: Int) {
    (self.oldStart, self.newStart) = (oldStart, newStart)
  }

  var isComplete: Bool { oldLeft <= 0 && newLeft <= 0 }

  mutating func append(_ line: Substring) {
    // Mail programs strip the blank of an empty context line.
    let line = line.isEmpty ? " " : line
    lines.append(line)
    if line.isInOld { oldLeft -= 1 }
    if line.isInNew { newLeft -= 1 }
  }

  var text: String {
    let old = lines.count { $0.isInOld }
    let new = lines.count { $0.isInNew }
    return "@@ -\(oldStart),\(old) +\(newStart),\(new) @@\(section)\n"
      + lines.map { $0 + "\n" }.joined()
  }

  /// The parts between the context lines that `isHidden` names, without those that change nothing.
  ///
  /// `patch` takes a hunk with less context after than before as one at the end of the file, so
  /// that context before a part is cut to what is left after it.
  func parts(where isHidden: (Substring) -> Bool) -> [Hunk] {
    var parts: [Hunk] = []
    var part = Hunk(oldStart: oldStart, newStart: newStart)
    var (old, new) = (oldStart, newStart)
    for line in lines {
      if isHidden(line) {
        parts.append(part.balanced())
        part = Hunk(oldStart: old + 1, newStart: new + 1)
      } else {
        part.lines.append(line)
      }
      if line.isInOld { old += 1 }
      if line.isInNew { new += 1 }
    }
    parts.append(part)
    return parts.filter { $0.lines.contains { $0.isInOld != $0.isInNew } }.map { $0.numbered() }
  }

  private func balanced() -> Hunk {
    var part = self
    let after = lines.reversed().prefix { $0.isContext }.count
    while part.lines.prefix(while: { $0.isContext }).count > after {
      part.lines.removeFirst()
      part.oldStart += 1
      part.newStart += 1
    }
    return part
  }

  /// Adjusts the header: an empty side starts at the line before it.
  private func numbered() -> Hunk {
    var part = self
    if !lines.contains(where: \.isInOld) { part.oldStart -= 1 }
    if !lines.contains(where: \.isInNew) { part.newStart -= 1 }
    return part
  }

  private static func range(_ text: Substring) -> (Int, Int)? {
    let parts = text.split(separator: ",")
    let maxLineNumber = 1 << 40  // Keeps later sums from overflowing.
    guard let start = parts.first.flatMap({ Int($0) }), (0..<maxLineNumber).contains(start) else {
      return nil
    }
    let count = parts.count > 1 ? Int(parts[1]) ?? 1 : 1
    return (start, min(max(0, count), maxLineNumber))
  }
}

/// The kind of a line in a hunk, by its first byte.
extension Substring {
  fileprivate var isContext: Bool { utf8.first == UInt8(ascii: " ") }
  fileprivate var isInOld: Bool { isContext || utf8.first == UInt8(ascii: "-") }
  fileprivate var isInNew: Bool { isContext || utf8.first == UInt8(ascii: "+") }
}
