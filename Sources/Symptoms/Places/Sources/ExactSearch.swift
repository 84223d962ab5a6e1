import Basics
import BuiltInPatterns
import Platform

/// Finds the only line of a service's sources that has a message, a name or a route of an error.
///
/// It neither ranks nor respells: a text that is in several lines gives no result.
package struct ExactSearch {
  private struct Line {
    let file: String
    let number: Int
    let text: String

    func lead(_ kind: Lead.Kind, _ word: String) -> Lead {
      Lead(kind: kind, file: file, line: number, word: word, isDistinct: true)
    }
  }

  private let sources: ProjectSources

  private static let maxNames = 8
  private static let maxUsedNames = 40
  private static let maxRareUses = 8
  private static let maxOccurrences = 200
  /// A longer line is left out whole, since a part of a secret would not be recognised.
  private static let maxLineBytes = 400
  private static let levels = ["ERROR", "Error", "error", "FATAL", "fatal", "CRITICAL", "panic"]
  private static let defining = BuiltInPatterns.sourceWords("defining")
  private static let writing = BuiltInPatterns.sourceWords("writing")
  private static let importing = BuiltInPatterns.sourceWords("importing")
  private static let routing = BuiltInPatterns.sourceWords("routing")

  package init(_ sources: ProjectSources) { self.sources = sources }

  // MARK: Messages

  /// Whether a log line has the word of an error's level.
  package static func statesError(_ line: String) -> Bool {
    levels.contains(where: line.containsBytes)
  }

  /// The statements that write some messages, or that import a file which they miss.
  ///
  /// Within the file of the class that logged them, two words of a message are enough.
  package func statements(writing messages: [String], in file: String? = nil) -> [Lead] {
    let phrases = messages.flatMap { message in
      Self.phrases(in: message, minWords: file == nil ? 3 : 2)
    }
    let imports = messages.compactMap(Self.missingImport).distinct().compactMap { name in
      statement(with: name, markedBy: Self.importing, in: file)?.lead(.dependency, name)
    }
    return imports
      + phrases.distinct().compactMap { phrase in
        statement(with: phrase, markedBy: Self.writing, in: file)?.lead(.words, phrase)
      }
  }

  private func statement(with text: String, markedBy marks: [String], in file: String?) -> Line? {
    let found = lines(with: text).filter { line in
      guard line.file == file ?? line.file, !line.text.hasPrefix("if ") else { return false }
      // A long call has its text in its second line.
      let statement = (sources.line(line.number - 1, of: line.file) ?? "") + line.text
      return marks.contains(where: statement.lowercased().containsBytes)
    }
    return found.count == 1 ? found[0] : nil
  }

  private static func missingImport(in message: String) -> String? {
    guard let mark = message.firstRange(of: "Cannot find module '") else { return nil }
    let path = message[mark.upperBound...].prefix { character in character != "'" }
    return path.first == "/" || path.first == "."
      ? path.lastPathPart.map { name in "/" + name } : nil
  }

  /// The first runs of plain words, each whole and shortened, since a value may follow.
  private static func phrases(in message: String, minWords: Int) -> [String] {
    let clauses = message.prefix(600).split(whereSeparator: ":\"'`=[](),!".contains)
    let runs = clauses.flatMap { clause in
      clause.split(separator: " ").split { word in
        !word.allSatisfy(\.isLetter)
          || word.allSatisfy(\.isUppercase) && levels.contains(String(word))
      }
    }
    let long = runs.filter { run in run.count >= minWords }.prefix(2)
    return long.flatMap { run in [run, run.prefix(4)] }.map { words in words.joined(separator: " ")
    }
  }

  // MARK: Names

  /// The only definition, or else the only use, of each unusual name or pinned package in a message.
  package func names(in message: String) -> [Lead] {
    let pins = message.split(whereSeparator: " ,()'".contains).filter { word in word.contains("==")
    }
    let terms = Term.all(in: message).filter { term in
      (term.isCompound || term.isQuoted) && term.text.count >= 6
        && term.text.first?.isNumber != true
        && !Wording.common.contains(term.text.lowercased())
        && !["Error", "Exception"].contains(where: term.text.hasSuffix)
    }
    return (pins.map(String.init) + terms.map(\.text)).prefix(Self.maxNames).compactMap { name in
      let uses = lines(with: name).compactMap { line in Self.use(of: name, in: line) }
      let definitions = uses.filter { lead in lead.kind == .definition }
      return [definitions, uses].first { leads in leads.count == 1 }?.first
    }
  }

  /// The lines for a model: the only definition of each name in a message, or else its few uses.
  package func occurrences(ofNamesIn message: String) -> [Lead] {
    let terms = Term.all(in: message).filter { term in
      (term.isCompound || term.isQuoted) && term.text.utf8.count(where: \.isLetter) > 3
    }
    // Code refers to `shop.models.Cart` and `carts.owner_id` by their last part.
    let names = terms.prefix(Self.maxNames).flatMap { term -> [String] in
      let last = String(term.text.split(separator: ".").last ?? "")
      let isIdentifier = last.contains { character in character.isUppercase || character == "_" }
      return isIdentifier ? [term.text, last] : [term.text]
    }
    return names.distinct().flatMap { name -> [Lead] in
      let uses = lines(with: name).compactMap { line in Self.use(of: name, in: line) }
      let definitions = uses.filter { lead in lead.kind == .definition }
      if definitions.count == 1 { return definitions }
      return uses.count <= Self.maxRareUses ? uses : []
    }
  }

  /// The definitions that some files have of the names in some lines of code, in the order of the names.
  package func definitions(usedIn code: [String], among files: [String]) -> [Lead] {
    let words = code.flatMap { line in
      line.split { character in !character.isAlphanumeric(or: "_") }
    }
    let names = words.filter { word in word.count > 3 }.distinct().prefix(Self.maxUsedNames)
    return names.map(String.init).compactMap { name in
      let uses = files.flatMap { file -> [Lead] in
        let lines =
          sources.text(of: file)?.lines(containing: name, limit: Self.maxOccurrences) ?? []
        return lines.compactMap { number, text in
          guard text.utf8.count <= Self.maxLineBytes else { return nil }
          return Self.use(of: name, in: Line(file: file, number: number, text: text))
        }
      }
      return uses.first { lead in lead.kind == .definition }
    }
  }

  /// Nil where the name is only a part of a longer one.
  private static func use(of name: String, in line: Line) -> Lead? {
    // An import of Java has the full name of a class, as every message about that class does.
    if line.file.hasSuffix(".java"), line.text.hasPrefix("import ") { return nil }
    return line.text.ranges(of: name).firstResult { range in
      let before = line.text[..<range.lowerBound]
      let neighbours = before.suffix(1) + line.text[range.upperBound...].prefix(1)
      guard !neighbours.contains(where: { character in character.isAlphanumeric(or: "_") }) else {
        return nil
      }
      let keyword = before.split(whereSeparator: " \t\"`".contains).last?.lowercased() ?? ""
      if name.contains("==") { return line.lead(.dependency, name) }
      return line.lead(defining.contains(keyword) ? .definition : .words, name)
    }
  }

  // MARK: Routes

  /// The only declaration of a route such as `POST /api/carts/close`, or of its end behind a prefix.
  package func declaration(ofRoute route: String) -> Lead? {
    let parts = (route.split(separator: " ").last ?? "").split(separator: "/").suffix(4)
    for start in parts.indices {
      let path = "/" + parts[start...].joined(separator: "/")
      var found = lines(with: path).filter { line in
        Self.routing.contains(where: line.text.containsBytes)
          && ["\"\(path)\"", "'\(path)'"].contains(where: line.text.containsBytes)
      }
      if found.count > 1, let prefix = parts[..<start].last {
        found = found.filter { line in line.file.lowercased().contains(prefix) }
      }
      if !found.isEmpty { return found.count == 1 ? found[0].lead(.route, path) : nil }
    }
    return nil
  }

  /// The lines with a text that the service runs or reads; none for a very common text.
  private func lines(with text: String) -> [Line] {
    var found: [Line] = []
    for (path, content) in sources.searched {
      let lines = content.lines(containing: text, limit: Self.maxOccurrences)
      guard !lines.isEmpty, sources.isInScope(path), !ProjectSources.isTest(path) else { continue }
      found += lines.map { number, line in
        Line(file: path, number: number, text: line.trimmingBlanks)
      }
      guard found.count < Self.maxOccurrences else { return [] }
    }
    return found.filter { line in
      line.text.utf8.count <= Self.maxLineBytes
        && !["#", "//", "*", "-- "].contains(where: line.text.hasPrefix)
    }
  }
}
