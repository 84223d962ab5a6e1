import Basics
import Findings
import Matching

/// Checks the rules of a library against each other and against their own examples.
package struct RuleCheck: Sendable {
  /// All problems, sorted by file and line.
  package let problems: [PatternProblem]

  /// Literals that occur in too many lines to identify one.
  private static let generalLiterals: Set<String> = [
    "error", "warning", "failed", "failure", "fatal", "panic", "timeout", "exception", "refused",
    "connection", "connect", "denied", "killed", "started", "stopped", "ready", "unable",
    "could not", "cannot", "invalid", "not found", "connection refused", "permission denied",
    "no such file",
  ]
  /// The minimum length of all literals of a template.
  private static let minLiteralBytes = 8
  /// The text needed beside a general literal, as in `open /{path}: permission denied`.
  private static let minOtherBytes = 6

  package init(_ library: RuleLibrary) {
    var problems = library.problems
    if problems.isEmpty, library.rules.isEmpty, library.products.isEmpty,
      library.index.formats.isEmpty
    {
      problems.append(PatternProblem(path: "Patterns", line: 1, message: "holds no rule"))
    }
    problems += Self.duplicateTitles(library)
    problems += Self.unknownIDs(library)
    problems += library.signatures.flatMap(Self.generalTemplates)
    problems += Self.examples(library)
    problems += library.index.messageRules.flatMap(Self.examplesOfMessage)
    self.problems = Set(problems).sorted()
  }

  /// The signatures that can head a report and would leave its reader without a step.
  ///
  /// `explained` are the ids of those that support a cause with a remedy or a check.
  package static func signaturesWithoutAdvice(in library: RuleLibrary, explained: Set<String>)
    -> [PatternProblem]
  {
    let open = library.signatures.filter { signature in
      let canHeadReport = signature.severity >= .warning || signature.meaning != nil
      return canHeadReport && !signature.hasAdvice && !explained.contains(signature.id)
    }
    let others = library.index.messageRules
    return open.filter { signature in !isAdvised(signature, by: others) }.map {
      $0.problem("\($0.id) can head a report and has no advice; add a fix or a check")
    }.sorted()
  }

  /// Whether each of its templates is covered by a rule without an id that has advice.
  private static func isAdvised(_ signature: Rule, by others: [Rule]) -> Bool {
    signature.match.allSatisfy { template in
      others.contains { rule in
        rule.hasAdvice && rule.file == signature.file
          && rule.match.contains { own in own.text == template.text }
      }
    }
  }

  private static func duplicateTitles(_ library: RuleLibrary) -> [PatternProblem] {
    var byTitle: [String: Rule] = [:]
    var problems: [PatternProblem] = []
    for signature in library.signatures {
      if let earlier = byTitle.updateValue(signature, forKey: signature.title.lowercased()) {
        problems.append(signature.problem("title: \(earlier.id) has the same"))
      }
    }
    return problems
  }

  private static func unknownIDs(_ library: RuleLibrary) -> [PatternProblem] {
    let ids = Set(library.signatures.map(\.id))
    return library.signatures.flatMap { signature in
      signature.also.filter { !ids.contains($0) }
        .map { signature.problem("also: there is no signature \($0)") }
    }
  }

  private static func generalTemplates(_ signature: Rule) -> [PatternProblem] {
    guard signature.services.isEmpty, signature.fields.isEmpty else { return [] }
    return zip(signature.match, signature.matchLines).compactMap { template, line in
      let literal = String(decoding: template.longestLiteral, as: UTF8.self)
      let plain = String(literal.lowercased().trimming { !$0.isLetter })
      let total = template.literals.reduce(0) { $0 + $1.count }
      guard total < minLiteralBytes || generalLiterals.contains(plain),
        total < plain.utf8.count + minOtherBytes
      else { return nil }
      let help = "add text, or restrict it with where or services"
      return signature.problem("match: \"\(plain)\" alone is too general; \(help)", at: line)
    }
  }

  // MARK: Examples

  private static func examples(_ library: RuleLibrary) -> [PatternProblem] {
    let index = library.index
    var problems: [PatternProblem] = []
    for signature in library.signatures {
      for example in signature.matchExamples {
        let firing = firing(index, example, as: signature)
        if !firing.contains(signature.id) {
          var reason = "it holds no record"
          ExampleLine.read(example.text) { reason = signature.mismatch(of: $0) }
          problems.append(
            signature.problem("this example does not match: \(reason)", at: example.line))
        }
        // A rule with a meaning is more exact than the general ones that fire beside it.
        for other in firing
        where signature.meaning == nil && !isAllowed(other, beside: signature, library) {
          let help = "make one stricter or name it under also"
          problems.append(
            signature.problem("\(other) fires on this too; \(help)", at: example.line))
        }
      }
      for example in signature.noMatchExamples
      where firing(index, example, as: signature).contains(signature.id) {
        problems.append(signature.problem("this example matches and must not", at: example.line))
      }
    }
    return problems
  }

  private static func examplesOfMessage(_ rule: Rule) -> [PatternProblem] {
    func matches(_ example: Rule.Example) -> Bool {
      example.text.split(separator: "\n").flatMap(readings).contains { line in
        !rule.excludes(line)
          && rule.match.contains { template in template.looseMatch(in: line) != nil }
      }
    }
    return rule.matchExamples.filter { !matches($0) }
      .map { rule.problem("this example does not match", at: $0.line) }
      + rule.noMatchExamples.filter(matches)
      .map { rule.problem("this example matches and must not", at: $0.line) }
  }

  /// A line of an example as it is, and without the prefix that Compose or BuildKit may have added.
  private static func readings(of line: Substring) -> [FoldedText] {
    let ofContainer = line.drop { character in character != "|" }.dropFirst()
    let ofBuild = line.drop(while: "#0123456789. ".contains)
    return [line, ofContainer, ofBuild].map { text in FoldedText(text.trimmingBlanks) }
  }

  /// The ids of the signatures that fire on an example in a service of the signature's product.
  private static func firing(
    _ index: RuleIndex, _ example: Rule.Example, as signature: Rule
  ) -> [String] {
    let names = [signature.product] + signature.services
    var firing: Set<String> = []
    ExampleLine.read(example.text) { record in
      for other in index.firing(on: record)
      where other.services.isEmpty || other.id == signature.id
        || other.services.contains(where: { part in names.contains { $0.contains(part) } })
      {
        firing.insert(other.id)
      }
    }
    return firing.sorted()
  }

  private static func isAllowed(
    _ other: String, beside signature: Rule, _ library: RuleLibrary
  ) -> Bool {
    other == signature.id || signature.also.contains(other)
      || library.signature(other)?.also.contains(signature.id) ?? false
  }
}
