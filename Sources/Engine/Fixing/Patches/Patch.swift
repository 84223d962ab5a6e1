/// A unified diff as somebody else wrote it; only the text of a hunk says where it belongs.
struct Patch: Equatable {
  struct Row: Hashable {
    enum Kind: String {
      case context = " "
      case removed = "-"
      case added = "+"
    }

    let kind: Kind
    /// Without its mark and line end.
    var text: String

    var isBlank: Bool { text.allSatisfy(\.isWhitespace) }
  }

  struct Hunk: Hashable {
    /// The 1-based first line: the author's claim, until the hunk has been found.
    var line: Int = 1
    var rows: [Row] = []

    var oldCount: Int { rows.count { row in row.kind != .added } }
    var newCount: Int { rows.count { row in row.kind != .removed } }
  }

  struct File: Equatable {
    var path: String
    var isNew: Bool
    var hunks: [Hunk] = []
  }

  var files: [File] = []

  /// The diff with the right counts; it has no text of the project that its author did not quote.
  func text(showing shown: (Row) -> String = { row in row.text }) -> String {
    var lines: [String] = []
    for file in files {
      lines += [file.isNew ? "--- /dev/null" : "--- a/\(file.path)", "+++ b/\(file.path)"]
      for hunk in file.hunks {
        let oldLine = hunk.oldCount == 0 ? 0 : hunk.line
        lines.append("@@ -\(oldLine),\(hunk.oldCount) +\(hunk.line),\(hunk.newCount) @@")
        lines += hunk.rows.map { row in row.kind.rawValue + shown(row) }
      }
    }
    return lines.joined(separator: "\n") + "\n"
  }
}

/// Why a diff cannot be tried, in words that let its author correct it.
struct PatchRefusal: Error, Equatable {
  let reason: String

  init(_ reason: String) { self.reason = reason }
}
