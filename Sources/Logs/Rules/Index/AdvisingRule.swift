import Basics
import BuiltInPatterns
import Matching

/// The most specific rule that has advice for a line, with the values of that line filled in.
package struct AdvisingRule: Sendable {
  /// Who has printed a line.
  package enum Writer {
    /// Docker, Compose or the builder.
    case tool
    /// One of those tools or a program; a message that both print is left to the program.
    case unknown
    /// A program in a container or a build step, with the products that it is known to run.
    case program(products: Set<String>)
  }

  package private(set) var rule: Rule
  /// The products that print the message, if nothing else shows which one runs; its own is first.
  private let printers: [String]
  /// Whether it covers many reasons, as a template with `{cause}` does, so that others say more.
  package let isCatchAll: Bool
  /// Grows with the length of the matched message; comparable between lines.
  package let specificity: Int

  /// Whether it belongs to a product that nothing else has identified.
  package var isHint: Bool { !printers.isEmpty }

  /// A message that has only these words points to no product.
  private static let commonWords: Set<String> = Set(BuiltInPatterns.words("rules/common-words"))
  /// A message with one of these comes from the language or the system, whichever program runs.
  private static let languageWords: [String] = BuiltInPatterns.words("rules/language-errors")
  /// The letters beyond the words of any program by which a message points to one product.
  private static let minOwnLetters = 10
  /// A message of this length needs only one such word.
  private static let longMessageLetters = 30
  private static let wordLetters = 4
  /// To replace a fix that holds for any program, it must add more than the name of an exception.
  private static let minLeadOverFix = 20

  /// The weight of one matched letter.
  private enum Weight {
    static let ownProduct = 20
    static let anyProgram = 12
    /// A program may pass on an error of Docker, but the fix for a container is often another.
    static let passedOn = 11
    static let hint = 10
    static let catchAll = 1
  }

  /// Chooses among the hits of one line; `isAllowed` rules out what other evidence contradicts.
  package init?(
    among hits: [RuleIndex.MessageHit], in line: String, writer: Writer,
    isAllowed: (RuleIndex.MessageHit) -> Bool = { _ in true }
  ) {
    let advising = hits.filter { hit in hit.rule.role == .failure && hit.rule.hasAdvice }
    let fitting = advising.filter(isAllowed).compactMap { hit in
      AdvisingRule(hit, among: hits, in: line, writer: writer)
    }
    guard let best = fitting.max(by: Self.isLessSpecific) else { return nil }
    self = best
  }

  /// Takes the rule for a whole kind of errors, whose values are filled in already.
  package init(catchAll rule: Rule) {
    self.rule = rule
    printers = []
    isCatchAll = true
    specificity = Weight.catchAll
  }

  private init?(
    _ hit: RuleIndex.MessageHit, among hits: [RuleIndex.MessageHit], in line: String, writer: Writer
  ) {
    let product = hit.rule.product
    let weight: Int
    switch writer {
    case .unknown where hit.isAlsoOfPrograms(among: hits): return nil
    case .tool, .unknown:
      guard hit.rule.reporter != nil else { return nil }
      weight = Weight.anyProgram
    case .program where product.isEmpty:
      guard hit.rule.reporter == nil || !hit.template.leavesReason else { return nil }
      guard !hit.isAlsoOfPrograms(among: hits) else { return nil }
      weight = hit.rule.reporter == nil ? Weight.anyProgram : Weight.passedOn
    case .program(let products) where products.contains(product): weight = Weight.ownProduct
    case .program(let products):
      // The advice for another product than the one that runs does harm.
      guard products.isEmpty, !Self.isLanguageError(hit), Self.isDistinctive(hit, among: hits)
      else {
        return nil
      }
      weight = Self.isSigned(line, by: product) ? Weight.anyProgram : Weight.hint
    }
    rule = hit.rule.filled(with: hit.match.values)
    let relatives = hits.filter { other in
      other.rule.role == .failure && !other.rule.product.isEmpty
        && other.match.range == hit.match.range
    }
    printers = weight == Weight.hint ? ([product] + relatives.map(\.rule.product)).distinct() : []
    isCatchAll = hit.template.leavesReason
    specificity = hit.template.letterCount * (isCatchAll ? Weight.catchAll : weight)
  }

  package static func isLessSpecific(_ one: AdvisingRule, _ other: AdvisingRule) -> Bool {
    one.specificity < other.specificity
  }

  /// The advice without the commands that a failed step has just run.
  package func after(_ step: String) -> AdvisingRule {
    var advice = self
    advice.rule = rule.omittingCommands(of: step)
    return advice
  }

  /// The advice as the values of a finding.
  package var values: [String: [String]] {
    var values = rule.adviceValues
    guard isHint else { return values }
    values["rule-product"] = printers
    let titles = printers.prefix(3).map { name in ImageCatalog.builtIn.title(of: name) }
    let lead = titles.joined(separator: " or ") + " prints this message. "
    let key = rule.fix == nil ? "rule-check" : "fix"
    values[key] = values[key]?.map { advice in lead + advice }
    // Other programs log this message too, so its fix is only a guess.
    if rule.isGeneral { values["usual-fix"] = ["yes"] }
    return values
  }

  /// Whether a message goes beyond what any program says, and means nothing else for another product.
  private static func isDistinctive(_ hit: RuleIndex.MessageHit, among hits: [RuleIndex.MessageHit])
    -> Bool
  {
    let letters = hit.template.letterCount
    let isLongMessage = letters >= longMessageLetters
    guard hit.isLong, isLongMessage || !hit.template.leavesReason, hasOwnWord(hit.template) else {
      return false
    }
    let rivals = hits.filter { other in
      guard other.match.range.overlaps(hit.match.range) else { return false }
      let meansOtherThing = other.rule.role == .failure && other.rule.object != hit.rule.object
      return other.rule.product.isEmpty || other.rule.product != hit.rule.product && meansOtherThing
    }
    return rivals.allSatisfy { rival in
      let isFixForAll = rival.rule.product.isEmpty && rival.rule.hasAdvice
      let lead = isFixForAll ? minLeadOverFix : isLongMessage ? wordLetters : minOwnLetters
      return letters - rival.template.letterCount >= lead
    }
  }

  /// Whether it is an error of the language itself, in which nothing names the product.
  private static func isLanguageError(_ hit: RuleIndex.MessageHit) -> Bool {
    let text = hit.template.text.lowercased()
    return languageWords.contains(where: text.containsBytes) && !text.contains(hit.rule.product)
  }

  private static func hasOwnWord(_ template: Template) -> Bool {
    template.literals.contains { literal in
      let text = String(decoding: literal, as: UTF8.self).lowercased()
      return text.split { character in !character.isLetter }.contains { word in
        !commonWords.contains(String(word))
      }
    }
  }

  /// Whether a line begins with the name of its program, as in `nginx: [emerg]`.
  private static func isSigned(_ line: String, by product: String) -> Bool {
    line.hasPrefix(product + ": ")
  }
}

extension RuleIndex.MessageHit {
  /// Whether it is a message of Compose that comes from a library which other programs use too.
  ///
  /// A rule for any program then has its own advice for the same words.
  package func isAlsoOfPrograms(among hits: [Self]) -> Bool {
    guard rule.reporter == .compose else { return false }
    return hits.contains { other in
      other.rule.reporter == nil && other.rule.product.isEmpty && other.rule.hasAdvice
        && other.match.range.lowerBound == match.range.lowerBound
    }
  }
}

extension RuleIndex {
  /// The only product whose ready line this is, if the line has its name.
  package func productThatIsReady(in line: String) -> String? {
    let products = messageHits(in: FoldedText(line)).filter { hit in
      hit.rule.role == .ready && !hit.rule.product.isEmpty
        && hit.template.text.lowercased().contains(hit.rule.product)
    }.map(\.rule.product).distinct()
    return products.count == 1 ? products[0] : nil
  }

  /// The rule with advice for a line that is not part of a container's log.
  package func advisingRule(for line: String, writer: AdvisingRule.Writer) -> AdvisingRule? {
    AdvisingRule(among: messageHits(in: FoldedText(line)), in: line, writer: writer)
  }
}
