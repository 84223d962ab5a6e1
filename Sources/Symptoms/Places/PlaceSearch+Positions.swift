import Basics
import Findings

/// The search by the file and line that a program gives.
extension PlaceSearch {
  /// A program names lines of such files whenever it logs or fails, and they may well be right.
  private static let codeEndings = [
    ".py", ".js", ".ts", ".rb", ".php", ".sh", ".lua", ".sql", ".jsp",
  ]
  /// A parser notices a mistake up to so many lines after it, or names the start of its block.
  private static let maxDistance = 8

  /// The mounted file that a program means by an absolute or a relative path.
  func file(at path: String) -> String? {
    let end = "/" + path.drop { "./".contains($0) }
    let isName = path.contains { "./".contains($0) || $0.isUppercase }
    let roots = [""] + settings.mounts.map(\.target).filter { _ in end.dropFirst().contains("/") }
    let files = settings.targets.filter { _, target in
      // A server names the files of an application from that application's folder.
      path.hasPrefix("/") ? roots.contains { target == $0 + end } : isName && target.hasSuffix(end)
    }
    return files.count == 1 ? files.first?.key : nil
  }

  func atPosition(_ complaint: Complaint, _ terms: [Term]) -> [Place] {
    let whole = ([complaint.text] + complaint.context).joined(separator: "\n")
    let positions = Position.all(in: whole) { file(at: $0) != nil }.prefix(8)
    guard !positions.isEmpty else { return [] }
    let found = terms.flatMap { matches(of: $0, .service, complaint) }
    let results = positions.map { places(at: $0, found, terms, complaint) }.filter { !$0.isEmpty }
    // Of `line 5 of a.conf: line 3 of b.conf`, the first only includes the second.
    return results.first { $0[0].marked != $0[0].text.trimmingBlanks } ?? results.first ?? []
  }

  private func places(
    at position: Position, _ found: [Match], _ terms: [Term], _ complaint: Complaint
  ) -> [Place] {
    guard let file = file(of: position, found, complaint) else { return [] }
    let all = settings.lines.filter { $0.file == file }
    let lines = all.filter { !$0.isComment }
    // A program may count the options of its command as further lines.
    guard let named = lines.lastIndex(where: { $0.number <= position.line }),
      position.line - lines[named].number <= Self.maxDistance, position.line <= all.count
    else { return [] }
    let isCode = Self.codeEndings.contains(where: file.hasSuffix)
    let isAboutText =
      complaint.says("syntax", "parse error", "compile") || complaint.mayBeOfSettings && !isCode
    let word =
      lines[named].number == position.line ? position.column.flatMap(lines[named].word) : nil
    let whole = lines[named].place(word, "\(service) rejects this line", isWrong: true)
    if isAboutText, let open = Self.unfinishedLine(before: named, in: lines) {
      let note = "something is missing after this: \(service) stops at line \(position.line)"
      return [open.place(nil, note, isWrong: true)]
    }
    let inFile = found.filter { $0.hit.line.file == file }
    let here = inFile.filter { $0.hit.line.number == position.line && $0.weight > 0 }
    let nearby = inFile.filter {
      ($0.term.blame != nil || $0.term.isPath) && $0.term.weight > 3
        && abs($0.hit.line.number - position.line) <= Self.maxDistance
    }
    let blamed = here.first { $0.term.blame != nil } ?? (nearby.count == 1 ? nearby.first : nil)
    if let match = blamed ?? (isAboutText || !isCode ? here.first : nil) {
      var places = places(of: match, terms, complaint)
      if isAboutText, places.count == 1, !places[0].isWrong {
        places[0].isWrong = true
        places[0].note = notingSimilarWord(whole, to: here.map(\.term)).note
      }
      return places
    }
    // The log may be older than the file.
    let isCorrected = terms.contains { term in
      term.blame == .rejected
        && index.hits(near: term.text).contains { $0.line.location == whole.location }
    }
    let unknown = complaint.text.firstMatch(of: /unknown \w+ "([!#-~]+)"/)?.1
    let isRemoved = unknown.map { word in !all.contains { line in line.text.contains(word) } }
    guard isAboutText, !isCorrected, isRemoved != true || whole.text.contains("${") else {
      return []
    }
    // The line may refer to a name whose definition is misspelt.
    return [notingSimilarWord(whole, to: terms.filter { term in whole.text.contains(term.text) })]
  }

  /// The named file; else the one that has a word of the error in that line, as the template of a
  /// generated file does; else the only one of the syntax that the error names.
  private func file(of position: Position, _ found: [Match], _ complaint: Complaint) -> String? {
    if let named = position.path.flatMap(file(at:)) { return named }
    let withWord = found.filter { position.path == nil || $0.term.blame != nil }.map(\.hit.line)
      .filter { $0.number == position.line && settings.targets[$0.file] != nil }.map(\.file)
    let ofSyntax = settings.targets.keys.filter { file in
      let ending = String(file.split(separator: ".").last ?? "").replacing("yml", with: "yaml")
      // JSON and XML also come over the network.
      return position.path == nil && complaint.says(ending)
        && complaint.says("conf", "yaml", "toml")
    }
    let mayBeInAnyFile =
      position.path == nil && complaint.isFatal && complaint.says("parse error", "syntax error")
      && !complaint.says("json", "xml", "sql")
    return [withWord.distinct(), ofSyntax, mayBeInAnyFile ? Array(settings.targets.keys) : []].first
    {
      $0.count == 1
    }?.first
  }

  /// The line before another if it lacks its end: a quote, a bracket, a semicolon or a comma.
  private static func unfinishedLine(before index: Int, in lines: [Line]) -> Line? {
    guard index > 0 else { return nil }
    let (line, next) = (lines[index - 1], lines[index])
    let text = line.text.trimmingBlanks
    let indents = [line, next].map { $0.text.prefix(while: \.isWhitespace).count }
    guard let last = text.last, !text.contains("#"), !text.contains(" //") else { return nil }
    if !text.count(where: { $0 == "\"" }).isMultiple(of: 2), !text.contains("\"\"\"") {
      return line
    }
    if text.first == "<", next.text.trimmingBlanks.first == "<" { return last == ">" ? nil : line }
    if text.first == "[", last.isLetter, !text.contains("]") { return line }
    let bytes = lines.lazy.flatMap(\.text.utf8)
    if indents[0] < indents[1], !text.contains("{"),
      bytes.count(where: { $0 == UInt8(ascii: "{") })
        < bytes.count(where: { $0 == UInt8(ascii: "}") })
    {
      return line
    }
    // A statement may go on in a line that is indented further.
    guard indents[0] >= indents[1], !";,{}[(".contains(last), text.first != "<" else { return nil }
    let hasSemicolons = lines.count { $0.text.hasSuffix(";") } * 3 > lines.count
    let lacksComma = line.file.hasSuffix(".json") && indents[0] == indents[1]
    return hasSemicolons || lacksComma ? line : nil
  }
}
