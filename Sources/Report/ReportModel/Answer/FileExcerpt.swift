package import Diagnosis

/// The lines of one compose or configuration file that are at fault, as a compiler shows them.
package struct FileExcerpt: Equatable, Sendable {
  package struct Line: Equatable, Sendable {
    /// 1-based.
    package var number: Int
    package var text: String
    /// The part of the text to underline, empty for its start; nil for a line that is only shown.
    package var marked: String?
    /// What is wrong with the marked part.
    package var note: String

    package init(number: Int, text: String, marked: String? = nil, note: String = "") {
      (self.number, self.text, self.marked, self.note) = (number, text, marked, note)
    }
  }

  package var file: String
  /// In the order of the file.
  package var lines: [Line]
  /// What follows the location, with a blank before it.
  package var remark: String = ""

  package static let maxLines: Int = 2

  package init(file: String, lines: [Line]) { (self.file, self.lines) = (file, lines) }

  /// Whether the marked lines show all that a remedy edits, so that its diff would repeat them.
  package static func showsAllEdits(of remedy: Remedy) -> Bool {
    (1...maxLines).contains(remedy.edits.count) && remedy.edits.allSatisfy { !$0.old.isEmpty }
  }

  /// `docker-compose.yaml:23`: the file and its marked line.
  package var location: String {
    guard hasNumbers else { return file }
    return (lines.first { $0.marked != nil } ?? lines.first).map { "\(file):\($0.number)\(remark)" }
      ?? file
  }

  /// False for the settings of a container, which stand in no file.
  package var hasNumbers: Bool { file != "docker inspect" }
}
