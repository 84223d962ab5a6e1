import Basics
import ComposeFile
import TriageCLI
import YAML

/// An item of a `case.yaml`: a command line and what is expected of it.
struct CaseRun {
  private enum Part: String, CaseIterable {
    case output, errors
    case firstLine = "first-line"

    func text(of outcome: CommandLineProgram.Outcome) -> String {
      switch self {
      case .output: outcome.output
      case .errors: outcome.errors
      case .firstLine: String(outcome.output.prefix { $0 != "\n" })
      }
    }
  }

  private enum Comparison: String, CaseIterable {
    case equals = "is"
    case begins, has, lacks
  }

  private struct Expectation {
    let part: Part
    let comparison: Comparison
    let text: String

    var description: String { "\(part.rawValue) \(comparison.rawValue) \(text.debugDescription)" }

    func holds(for outcome: CommandLineProgram.Outcome) -> Bool {
      let actual = part.text(of: outcome)
      return switch comparison {
      case .equals: actual == text
      case .begins: actual.hasPrefix(text)
      case .has: actual.contains(text)
      case .lacks: !actual.contains(text)
      }
    }
  }

  /// Where the run begins in its file.
  let line: Int
  /// The words after `logtriage`.
  let arguments: [String]
  private let command: String
  private let statuses: [Int32]
  private let expectations: [Expectation]

  init(_ node: YAMLNode) throws {
    try node.requireKeys(among: ["run", "status"] + Part.allCases.map(\.rawValue))
    line = node.line
    command = node["run"]?.text ?? ""
    let words = ShellWords.split(command)
    guard words.first == "logtriage" else { throw node.mistake("expected `run: logtriage ...`") }
    guard node.entries.count > 1 else { throw node.mistake("the run has no expectation") }
    arguments = Array(words.dropFirst())
    statuses = try Self.statuses(in: node["status"])
    expectations = try Part.allCases.flatMap { part in
      try Self.expectations(of: part, in: node[part.rawValue])
    }
  }

  private static func statuses(in node: YAMLNode?) throws -> [Int32] {
    // If any status would do, a mistyped path or option would satisfy every `lacks`.
    guard let node else { return [0, 1] }
    guard let status = Int32(node.text ?? "") else { throw node.mistake("expected a number") }
    return [status]
  }

  private static func expectations(of part: Part, in node: YAMLNode?) throws -> [Expectation] {
    guard let node else { return [] }
    try node.requireKeys(among: Comparison.allCases.map(\.rawValue))
    return try Comparison.allCases.flatMap { comparison in
      let texts =
        try node[comparison.rawValue]?.requireTexts(mayBeEmpty: comparison == .equals) ?? []
      return texts.map { text in Expectation(part: part, comparison: comparison, text: text) }
    }
  }

  /// The command, its unmet expectations and all that it printed; nil if the run passes.
  func failure(of outcome: CommandLineProgram.Outcome) -> String? {
    var unmet = expectations.filter { !$0.holds(for: outcome) }.map(\.description)
    if !statuses.contains(outcome.status) {
      unmet.append("status " + statuses.map(\.description).joined(separator: " or "))
    }
    guard !unmet.isEmpty else { return nil }
    return """
      \(command)
      expected: \(unmet.joined(separator: "; "))
      status: \(outcome.status)
      output:
      \(outcome.output)
      errors:
      \(outcome.errors)
      """
  }
}

extension YAMLNode {
  fileprivate func mistake(_ reason: String) -> PlainError { PlainError("line \(line): \(reason)") }

  fileprivate func requireKeys(among known: [String]) throws {
    let hint = "expected one of \(known.joined(separator: ", "))"
    guard !entries.isEmpty else { throw mistake(hint) }
    var seen: Set<String> = []
    for key in entries.map(\.key) {
      let name = key.text ?? ""
      guard known.contains(name) else { throw key.mistake("unknown key `\(name)`; \(hint)") }
      guard seen.insert(name).inserted else { throw key.mistake("repeated key `\(name)`") }
    }
  }

  fileprivate func requireTexts(mayBeEmpty: Bool) throws -> [String] {
    try (items.isEmpty ? [self] : items).map { item in
      guard let text = item.text, mayBeEmpty || !text.isEmpty else {
        throw item.mistake("expected a text; quote one that contains `: ` or `#`")
      }
      return text
    }
  }
}
