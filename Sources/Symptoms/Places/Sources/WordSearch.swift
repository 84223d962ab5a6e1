import Basics
import BuiltInPatterns
import Platform

/// Finds the lines of any text file that have the rare words of an error.
package struct WordSearch {
  private struct Match {
    var lead: Lead
    var score: Double
  }

  private let sources: ProjectSources

  /// A word in more lines points only at its definition.
  private static let maxLinesOfWord = 30
  private static let maxExaminedLines = 300
  private static let maxLineBytes = 400
  private static let maxLeads = 10
  private static let handlerLines = 40
  private static let maxLeadsOfFile = 3
  private static let minScore = 0.3
  private static let ofOtherService = 0.4
  private static let defining = BuiltInPatterns.sourceWords("defining")

  package init(_ sources: ProjectSources) { self.sources = sources }

  /// The best lines first; those in a file that the error names count double.
  package func leads(for messages: [String], namedFiles: Set<String> = [])
    -> [Lead]
  {
    let all = SearchedWord.all(in: messages).flatMap(matches)
    let byLine = Dictionary(grouping: all) { match in "\(match.lead.file):\(match.lead.line ?? 0)" }
    let lines = byLine.sorted { one, other in one.key < other.key }.map { _, matches in
      var best = matches.first(where: \.lead.isDistinct) ?? matches[0]
      best.score = matches.map(\.score).reduce(0, +) * (namedFiles.contains(best.lead.file) ? 2 : 1)
      return best
    }
    var leads: [Lead] = []
    for match in lines.sorted(by: { one, other in one.score > other.score })
    where match.score >= Self.minScore && leads.count < Self.maxLeads {
      let ofFile = leads.count { lead in lead.file == match.lead.file }
      if ofFile < Self.maxLeadsOfFile { leads.append(match.lead) }
    }
    return leads
  }

  /// Where the functions, types and models that a frame uses, or that a handler calls, are defined.
  package func definitions(usedAt lead: Lead) -> [Lead] {
    let lines = sources.lines(of: lead.file).dropFirst((lead.line ?? 1) - 1)
    let calls = lines.prefix(Self.handlerLines).flatMap { line in
      line.split(separator: "(", omittingEmptySubsequences: false).dropLast()
    }
    .compactMap { before in before.split(whereSeparator: " .".contains).last }
    let code = lead.kind == .route ? calls.distinct().joined(separator: " ") : lines.first ?? ""
    let names: [Substring] = code.split { character in !character.isAlphanumeric(or: "_") }.filter {
      name in name.count > 4
    }
    let spellings = names.prefix(8).flatMap { name in
      [String(name), SearchedWord.capitalized(name)]
    }
    return spellings.distinct().flatMap { name in
      matches(of: SearchedWord(text: name, weight: 1, isTelling: true))
    }
    .map(\.lead).filter { found in found.kind == .definition && found.isDistinct }
  }

  private func matches(of word: SearchedWord) -> [Match] {
    var found: [(lead: Lead, relevance: Double)] = []
    var remaining = Self.maxExaminedLines
    for (path, text) in sources.searched where remaining > 0 {
      for (number, line) in text.lines(containing: word.text, limit: Self.maxLinesOfWord + 1) {
        remaining -= 1
        guard line.utf8.count <= Self.maxLineBytes, let kind = Self.use(of: word.text, in: line)
        else { continue }
        let lead = Lead(kind: kind, file: path, line: number, word: word.text)
        found.append((lead, relevance(of: line, in: path)))
      }
    }
    let own = found.filter { match in match.relevance == 1 }
    let definitions = own.count { match in match.lead.kind == .definition }
    return found.compactMap { lead, relevance in
      let isDefinition = lead.kind == .definition
      let uses = relevance == 1 ? own.count : found.count
      guard isDefinition || (uses <= Self.maxLinesOfWord && remaining > 0) else { return nil }
      let rivals = isDefinition ? max(1, definitions) : uses
      var match = Match(lead: lead, score: word.weight * relevance / Double(rivals).squareRoot())
      // A client of the service may be the only one to have the word.
      let isOnly =
        rivals == 1 && (relevance == 1 || (relevance == Self.ofOtherService && own.isEmpty))
      match.lead.isDistinct = word.isTelling && isOnly
      return match
    }
  }

  /// 1 for a line that the failing service runs or reads.
  private func relevance(of line: String, in path: String) -> Double {
    let isComment = SearchedSettings.Line(file: path, number: 1, text: line).isComment
    // An import of Java has the full name of a class, as messages about that class do.
    let isImport = path.hasSuffix(".java") && line.hasPrefix("import ")
    if isComment || isImport || ProjectSources.isTest(path) { return 0.2 }
    return sources.isInScope(path) ? 1 : Self.ofOtherService
  }

  /// Nil where the text is only a part of a longer name.
  private static func use(of word: String, in line: String) -> Lead.Kind? {
    func isInName(_ character: Character?) -> Bool { character?.isAlphanumeric(or: "_") == true }
    return line.ranges(of: word).firstResult { range in
      let before = line[..<range.lowerBound]
      let isJoined = isInName(word.first) && isInName(before.last)
      guard !isJoined, !isInName(line[range.upperBound...].first) else { return nil }
      let keyword = before.split(whereSeparator: " \t\"`".contains).last ?? ""
      return defining.contains(String(keyword)) ? .definition : .words
    }
  }
}
