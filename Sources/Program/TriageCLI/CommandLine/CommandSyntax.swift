import Findings

/// The syntax of one command, from which its parser, help, completions and manual are generated.
package struct CommandSyntax: Sendable {
  /// The words that name it, such as `compose check`.
  var name: [String]
  var operands: OperandSyntax
  /// The expected operands, for the error when none is given: `a folder or a file`.
  var wanted: String
  var options: [OptionSyntax] = []
  /// Options, or options with a value after a space, that are rejected on purpose, with the reason.
  var refused: [String: String] = [:]

  init(
    _ name: String..., operands: OperandSyntax = .none, wanted: String = "",
    refused: [String: String] = [:], options: [OptionSyntax] = []
  ) {
    self.name = name
    self.operands = operands
    self.wanted = wanted
    self.refused = refused
    self.options = options
  }

  /// The option that every command has.
  static let help = OptionSyntax(
    name: "--help", short: "h", summary: "show this help; -h shows a summary")

  private static let json = OptionSyntax(name: "--json", summary: "the same as --format json")

  /// The command's options, those that all have, and `--help`.
  var allOptions: [OptionSyntax] {
    let more = OptionGroup.common.filter { option in
      !options.contains { $0.name == option.name || $0.short != nil && $0.short == option.short }
    }
    return options + (formats.contains("json") ? [Self.json] : []) + more + [Self.help]
  }

  /// The output formats.
  var formats: [String] {
    guard case .choice(_, let known) = options.first(where: { $0.name == "--format" })?.value else {
      return []
    }
    return known
  }

  private static let formatsByEnding: [String: String] = [
    "md": "markdown", "markdown": "markdown", "json": "json", "html": "html", "htm": "html",
    "sarif": "sarif", "xml": "junit",
  ]
  /// Extensions of files that no report can be.
  private static let foreignEndings: Set<String> = [
    "pdf", "doc", "docx", "odt", "rtf", "xls", "xlsx", "csv", "tsv", "png", "jpg", "jpeg", "svg",
    "zip", "tar", "gz", "tgz", "yaml", "yml",
  ]

  private static func ending(of path: String) -> String {
    let parts = path.split(separator: "/").last?.split(separator: ".") ?? []
    // `report.sarif.json` is what some services want.
    return parts.dropFirst().contains("sarif")
      ? "sarif" : parts.dropFirst().last?.lowercased() ?? ""
  }

  /// The output format that a file's extension selects, if the command supports it.
  func format(ofFile path: String) -> String? {
    Self.formatsByEnding[Self.ending(of: path)].flatMap { formats.contains($0) ? $0 : nil }
  }

  /// Why a report must not get a name whose extension promises another format; nil if it may.
  func problem(ofFile path: String) -> String? {
    let ending = Self.ending(of: path)
    guard formats.contains("html"), Self.foreignEndings.contains(ending) else { return nil }
    return "--output \(path): unknown report format .\(ending); use .html, .md, .json or .txt"
  }

  /// The command's name after `logtriage`.
  var title: String { name.joined(separator: " ") }
}

/// One option of a command.
struct OptionSyntax: Sendable {
  /// With its two dashes.
  var name: String
  /// The one-letter form.
  var short: Character?
  /// What its value is; nil for an option that takes none.
  var value: ValueSyntax?
  var summary: String = ""
  /// Whether it may be given several times; otherwise the last one counts.
  var isRepeatable: Bool = false
  /// The value of an option that is given without one; nil where the value is required.
  var impliedValue: String?
  /// Whether a word after an option with an implied value is its value.
  var takesValue: @Sendable (String) -> Bool = { word in word.first?.isNumber == true }
}

/// What an option's value may be, and how a shell can complete it.
enum ValueSyntax: Sendable {
  /// One of a list of values; case-insensitive if the list is in capitals.
  case choice(String, [String])
  /// A whole number within bounds.
  case integer(String, ClosedRange<Int>)
  /// Seconds within bounds.
  case seconds(ClosedRange<Double>)
  case file
  case folder
  /// Any text, with its placeholder in the help.
  case text(String)

  /// The placeholder for the value, in capitals.
  var label: String {
    switch self {
    case .choice(let label, _), .integer(let label, _), .text(let label): label
    case .seconds: "SECONDS"
    case .file: "FILE"
    case .folder: "DIR"
    }
  }

  /// The error message for an invalid value; nil for a valid one.
  func problem(of value: String, for name: String) -> String? {
    switch self {
    case .choice(let label, let known):
      if known.contains(value) || known.contains(value.uppercased()) { return nil }
      let hint = Spelling.hint(value, among: known)
      let list = known.joined(separator: ", ")
      return "unknown \(label.lowercased()) `\(value)`\(hint); valid values: \(list)"
    case .integer(_, let bounds):
      if let number = Int(value), bounds.contains(number) { return nil }
      let top = bounds.upperBound == Int.max ? " upwards" : " to \(bounds.upperBound)"
      return "\(name) must be a number from \(bounds.lowerBound)\(top)"
    case .seconds(let bounds):
      if let number = Double(value), bounds.contains(number) { return nil }
      return "\(name) must be a number of seconds from \(Self.plain(bounds.lowerBound)) to "
        + Self.plain(bounds.upperBound)
    case .file, .folder, .text:
      return value.isEmpty ? "\(name) needs a value" : nil
    }
  }

  private static func plain(_ number: Double) -> String {
    number == number.rounded() ? "\(Int(number))" : "\(number)"
  }
}

/// The operands of a command.
enum OperandSyntax: Sendable {
  case none
  /// Files or folders, under this name.
  case paths(String, ClosedRange<Int>)
  /// Operands that are not paths.
  case words(String, ClosedRange<Int>)
  /// One of some words.
  case choice(String, [String])

  var bounds: ClosedRange<Int> {
    switch self {
    case .none: 0...0
    case .paths(_, let bounds), .words(_, let bounds): bounds
    case .choice: 1...1
    }
  }

  /// The operands as shown in the usage line.
  var usage: String {
    switch self {
    case .none: return ""
    case .choice(let label, _): return label
    case .paths(let label, let bounds), .words(let label, let bounds):
      let several = bounds.upperBound > 1 && !label.contains(" ") ? "..." : ""
      return bounds.lowerBound == 0 ? "[\(label)\(several)]" : label + several
    }
  }
}
