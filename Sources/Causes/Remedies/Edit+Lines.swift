import Basics
import Diagnosis

extension Remedy.Edit {
  private static let maxPerFile = 32

  /// The lines in which two versions of a file differ; a change of line ends alone is one edit.
  static func all(in file: String, before: [UInt8], after: [UInt8], note: String) -> [Remedy.Edit] {
    func text(_ bytes: some Collection<UInt8>) -> String {
      String(decoding: bytes.filter { $0 != 0x0a && $0 != 0x0d }, as: UTF8.self)
    }
    let lines = before.splitAtLineFeeds().map(text)
    var edits: [Remedy.Edit] = []
    for change in LineChange.all(from: before, to: after) {
      let new = change.lines.map(text)
      for (offset, index) in change.range.enumerated() {
        let replacement = offset < new.count ? new[offset] : ""
        guard replacement != lines[index] || edits.isEmpty else { continue }
        edits.append(
          Remedy.Edit(
            file: file, line: index + 1, text: lines[index], replacement: replacement, note: note))
      }
      let added = new.dropFirst(change.range.count).map { $0.drop(while: \.isWhitespace) }
      guard !added.isEmpty else { continue }
      let line = max(1, change.range.upperBound)
      edits.append(
        Remedy.Edit(
          file: file, line: line, text: lines[line - 1], old: "",
          new: added.joined(separator: " "), note: note))
    }
    return Array(edits.prefix(maxPerFile))
  }
}
