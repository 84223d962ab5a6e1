import LogStream
import Matching

/// Searches a record once for the literals of all templates and known phrases.
final class TemplateIndex: Sendable {
  /// A signature of which a literal stands in a record.
  struct Candidate: Sendable {
    /// Its index in the `SignatureIndex`.
    let signature: Int
    /// Whether the literal is of `sequence` and not of `match`.
    let isSequence: Bool
    /// The templates of `match` that are worth trying.
    var templates: TemplateSet

    fileprivate func add(to list: inout [Candidate]) {
      let known = list.firstIndex { $0.signature == signature && $0.isSequence == isSequence }
      guard let known else { return list.append(self) }
      list[known].templates.formUnion(templates)
    }
  }

  /// Finds the phrases, and behind them the longest literal of each template.
  private let scanner: LiteralScanner
  private let phraseCount: Int
  private let candidates: [Candidate]
  /// The same for the few signatures that search all fields of a structured record.
  private let wholeTextScanner: LiteralScanner
  private let wholeTextCandidates: [Candidate]

  init(_ signatures: [CompiledSignature], _ phrases: KnownPhrases) {
    var all: [(literal: [UInt8], candidate: Candidate)] = []
    for (index, entry) in signatures.enumerated() {
      let literals = entry.signature.match.map(\.longestLiteral)
      let unfindable = literals.indices.filter { literals[$0].isEmpty }
      for (template, literal) in literals.enumerated() {
        let templates = TemplateSet(unfindable + [template])
        all.append((literal, Candidate(signature: index, isSequence: false, templates: templates)))
      }
      for template in entry.signature.sequence?.templates ?? [] {
        all.append(
          (template.longestLiteral, Candidate(signature: index, isSequence: true, templates: .all)))
      }
    }
    scanner = LiteralScanner(phrases.literals + all.map(\.literal), isFolding: true)
    (phraseCount, candidates) = (phrases.literals.count, all.map(\.candidate))
    let wholeText = all.filter { signatures[$0.candidate.signature].signature.scope == .text }
    wholeTextScanner = LiteralScanner(wholeText.map(\.literal))
    wholeTextCandidates = wholeText.map(\.candidate)
  }

  /// Replaces two lists with what a record has, in no set order.
  ///
  /// - Parameters:
  ///   - record: The record, lent.
  ///   - texts: The texts of that record.
  ///   - found: Each candidate once.
  ///   - phrases: The literals of `KnownPhrases` in the record's `searchedText`.
  func search(
    _ record: Record, _ texts: SearchedTexts, candidates found: inout [Candidate],
    phrases: inout [LiteralScanner.Hit]
  ) {
    if !found.isEmpty { found.removeAll(keepingCapacity: true) }
    if !phrases.isEmpty { phrases.removeAll(keepingCapacity: true) }
    var isFirst = true
    texts.forEach { text in
      text.withBytes { bytes in
        scanner.scan(bytes) { hit in
          if hit.literal >= phraseCount {
            candidates[hit.literal - phraseCount].add(to: &found)
          } else if isFirst {
            phrases.append(hit)
          }
        }
      }
      isFirst = false
    }
    guard texts.main.range(of: record.text) == nil else { return }
    record.text.withBytes {
      wholeTextScanner.scan($0) { wholeTextCandidates[$0.literal].add(to: &found) }
    }
  }
}

/// Some of a list of templates, by their indices; those from the 64th on count as one.
struct TemplateSet: OptionSet, Sendable {
  let rawValue: UInt64

  static let all = TemplateSet(rawValue: .max)

  func contains(index: Int) -> Bool { rawValue &>> UInt64(min(index, 63)) & 1 != 0 }
}

extension TemplateSet {
  init(_ indices: [Int]) { rawValue = indices.reduce(0) { $0 | 1 << UInt64(min($1, 63)) } }
}
