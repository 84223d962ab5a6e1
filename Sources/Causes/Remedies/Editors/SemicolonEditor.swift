import Basics
import Findings

/// Ends the statement at which a program's parser stops, in a file whose others have a semicolon.
package enum SemicolonEditor: Editor {
  static func proposal(for fault: RepairCase) -> Proposal? {
    guard fault.isOf(.settingInvalid), let place = PlaceEditor.place(of: fault),
      let (number, text) = correction(of: fault.text.lines(of: place.file).map(\.text), place.line)
    else { return nil }
    return Proposal(
      kind: .keepsTarget, action: "Add the missing semicolon",
      note: "the statement lacks its semicolon",
      files: fault.text.files(with: [SettingLine(file: place.file, number: number, text: text)]))
  }

  /// The only open statement with its semicolon, if it is in the named line or the one before.
  package static func correction(of lines: [String], _ named: Int) -> (number: Int, text: String)? {
    let statements = lines.enumerated().map { index, line in
      (number: index + 1, text: line.prefix { $0 != "#" }.trimming { $0.isWhitespace || $0 == "}" })
    }.filter { !$0.text.isEmpty && !$0.text.hasSuffix("{") }
    let open = statements.filter { !$0.text.hasSuffix(";") }
    guard open.count == 1, statements.count > 1, let (number, text) = open.first,
      number <= named, !statements.contains(where: { number < $0.number && $0.number < named }),
      // A conflict marker is no statement.
      !["<<<", "===", ">>>"].contains(where: text.hasPrefix),
      // The head of a block that has lost its brace looks the same.
      lines.joined().count(where: { $0 == "{" }) == lines.joined().count(where: { $0 == "}" })
    else { return nil }
    return (number, lines[number - 1].replacing(text, with: "\(text);", maxReplacements: 1))
  }
}
