import Findings
import Intake

/// An invalid command line, with a message that suggests a correction.
struct UsageError: Error, CustomStringConvertible {
  var description: String

  init(_ description: String) {
    self.description = description
  }
}

/// A parsed command line.
package struct CommandWords: Sendable {
  /// Options in the order in which they were given; an empty value for one that takes none.
  private(set) var options: [(name: String, value: String)] = []
  var operands: [String] = []
  /// The evidence of each operand that names running containers.
  var stacks: [String: CollectedStack] = [:]
  /// For each such operand, where the `.logtriage` folder of its stack is.
  var ruleLocations: [String: [String]] = [:]
  /// The time zone that the option or the environment chooses; nil if neither does.
  var zone: ClockZone?
  /// Whether `--help` was given; the other arguments are then not validated.
  private(set) var wantsHelp = false
  /// Whether it was given only as `-h`.
  private(set) var wantsBriefHelp = false

  /// Filters that other viewers have as options, and that are conditions here.
  private static let conditions: [String: String] = [
    "--level": "level>=warning", "--severity": "level>=warning", "--status": "status=5xx",
    "--exclude": "message!~TEXT", "--slow": "duration>1s",
  ]

  /// Parses the arguments after the command's name.
  ///
  /// `--name VALUE`, `--name=VALUE`, `-n VALUE`; what follows `--` is no option, nor is a single
  /// `-`.
  init(_ words: [String], of syntax: CommandSyntax) throws(UsageError) {
    let beforeEnd = words.prefix { $0 != "--" }
    if beforeEnd.contains("--help") || beforeEnd.contains("-h") {
      (wantsHelp, wantsBriefHelp) = (true, !beforeEnd.contains("--help"))
      return
    }
    var rest = words[...]
    while let word = rest.popFirst() {
      if word == "--" {
        operands += rest
        break
      }
      guard word.hasPrefix("-"), word != "-" else {
        operands.append(word)
        continue
      }
      try take(word, &rest, syntax)
    }
    try count(syntax)
    if let problem = self["--output"].flatMap(syntax.problem) {
      throw UsageError(problem)
    }
    if self["--format"] == nil, let format = self["--output"].flatMap(syntax.format) {
      options.append(("--format", format))
    }
  }

  private mutating func take(
    _ word: String, _ rest: inout ArraySlice<String>, _ syntax: CommandSyntax
  ) throws(UsageError) {
    let parts = word.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
    let name = String(parts[0])
    let known = syntax.allOptions.first { option in
      option.name == name || option.short.map { "-\($0)" == name } == true
    }
    guard let option = known else {
      if let reason = syntax.refused[name] { throw UsageError("\(name): \(reason)") }
      if let condition = Self.conditions[name],
        syntax.allOptions.contains(where: { $0.name == "--grep" })
      {
        let command = syntax.allOptions.contains { $0.name == "--where" } ? "" : "logtriage view "
        throw UsageError("unknown option `\(name)`; write \(command)--where '\(condition)'")
      }
      let hint = Spelling.hint(name, among: syntax.allOptions.map(\.name))
      throw UsageError("unknown option `\(name)`\(hint)")
    }
    guard let kind = option.value else {
      guard parts.count == 1 else { throw UsageError("\(name) takes no value") }
      if option.name == "--json" { return options.append(("--format", "json")) }
      return options.append((option.name, ""))
    }
    if let implied = option.impliedValue, parts.count == 1,
      rest.first.map(option.takesValue) != true
    {
      return options.append((option.name, implied))
    }
    guard var value = parts.count > 1 ? String(parts[1]) : rest.popFirst() else {
      throw UsageError("\(name) needs a value")
    }
    if case .seconds = kind, value.last?.isLetter == true {
      value = WaitTime.seconds(value)?.description ?? value
    }
    if let reason = syntax.refused["\(name) \(value)"] {
      throw UsageError("\(name) \(value): \(reason)")
    }
    if let problem = kind.problem(of: value, for: name) { throw UsageError(problem) }
    options.append((option.name, value))
  }

  private func count(_ syntax: CommandSyntax) throws(UsageError) {
    let bounds = syntax.operands.bounds
    if operands.count < bounds.lowerBound {
      let more = syntax.wanted.isEmpty ? "" : "; specify \(syntax.wanted)"
      throw UsageError("\(syntax.title) needs \(syntax.operands.usage)\(more)")
    }
    if operands.count > bounds.upperBound {
      let extra = operands[bounds.upperBound]
      throw UsageError("\(syntax.title): unexpected argument `\(extra)`")
    }
    if case .choice(let label, let known) = syntax.operands,
      let problem = ValueSyntax.choice(label, known).problem(of: operands[0], for: label)
    {
      throw UsageError(problem)
    }
  }

  /// The option's last value; nil when it was not given.
  subscript(_ name: String) -> String? { options.last { $0.name == name }?.value }

  /// All values of an option, in their order.
  func all(_ name: String) -> [String] {
    options.filter { $0.name == name }.map(\.value)
  }

  /// Whether an option was given.
  func has(_ name: String) -> Bool { options.contains { $0.name == name } }
}
