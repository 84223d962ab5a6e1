import Rendering
import ReportModel

/// The texts of `logtriage COMMAND --help` and `-h`, at most 80 columns wide.
struct HelpPage {
  private static let width = 80
  /// With the next prompt, so many lines fill a terminal of 24.
  static let maxBriefLines: Int = 23
  private static let briefExamples = 3
  private let syntax: CommandSyntax

  init(_ syntax: CommandSyntax) {
    self.syntax = syntax
  }

  var text: String {
    var parts = [usage, syntax.discussion.map { wrapped($0) }.joined(separator: "\n")]
    parts.append(syntax.allOptions.map(row).joined())
    parts.append(examples(max: .max))
    if !syntax.statuses.isEmpty {
      let list = syntax.statuses.map { "\($0.status) \($0.meaning)" }
      parts.append(wrapped("Exit status: \(list.joined(separator: "; "))."))
    }
    return parts.filter { !$0.isEmpty }.joined(separator: "\n")
  }

  /// The main options and the first examples, on one screen.
  var brief: String {
    let main = syntax.mainOptions.compactMap { name in
      syntax.allOptions.first { option in option.name == name }
    }
    var rows = (main.isEmpty ? syntax.options : main).map(row)
    let end = wrapped("Run logtriage \(syntax.title) --help for all options and details.")
    while true {
      let parts = [usage, rows.joined(), examples(max: Self.briefExamples), end]
      let text = parts.filter { part in !part.isEmpty }.joined(separator: "\n")
      let lineCount = text.count { character in character == "\n" }
      if lineCount <= Self.maxBriefLines || rows.popLast() == nil { return text }
    }
  }

  private func examples(max count: Int) -> String {
    let lines = syntax.examples.prefix(count).map { example in "  \(example)\n" }
    return lines.isEmpty ? "" : "Examples:\n" + lines.joined()
  }

  private var usage: String {
    let words = ["logtriage", syntax.title, syntax.operands.usage, "[options]"]
    return wrapped(
      "Usage: " + words.filter { !$0.isEmpty }.joined(separator: " "), indent: 7)
      + wrapped(syntax.summary.prefix(1).uppercased() + syntax.summary.dropFirst() + ".")
  }

  private func row(_ option: OptionSyntax) -> String {
    let short = option.short.map { "-\($0), " } ?? ""
    let value =
      option.value.map { option.impliedValue == nil ? " \($0.label)" : " [\($0.label)]" } ?? ""
    let left = "  \(short)\(option.name)\(value)"
    let text = wrapped(Self.summary(option), indent: 24)
    return (left.count < 23 ? left.padded(to: 24) : left + "\n" + "".padded(to: 24)) + text
  }

  /// An option's summary, with its allowed values.
  static func summary(_ option: OptionSyntax) -> String {
    let repeated = option.isRepeatable ? "; may be repeated" : ""
    guard case .choice(_, let known) = option.value else { return option.summary + repeated }
    return "\(option.summary): \(known.joined(separator: ", "))\(repeated)"
  }

  private func wrapped(_ text: some StringProtocol, indent: Int = 0) -> String {
    let lines = Wrapping.lines(String(text), width: Self.width - indent)
    return lines.joined(separator: "\n" + String(repeating: " ", count: indent)) + "\n"
  }
}

extension HelpPage {
  /// The text of `logtriage --help`, or with all commands that of `logtriage help all`.
  static func overview(ofAll: Bool = false) -> String {
    let everyday = CommandRegistry.everyday.map { $0.syntax }
    let weaviate = CommandRegistry.weaviate.map { $0.syntax }
    let steps = CommandRegistry.repairs.map { command in command.syntax }
    let titles = (everyday + weaviate + steps).map(\.title)
    let others = CommandRegistry.commands.map { $0.syntax }.filter { !titles.contains($0.title) }
    func rows(_ commands: [CommandSyntax]) -> String {
      let indent = 4 + (commands.map { $0.title.count }.max() ?? 0)
      return commands.map {
        "  \($0.title)".padded(to: indent) + HelpPage($0).wrapped($0.summary, indent: indent)
      }.joined()
    }
    let groups = """
      Other commands:
      \(rows(others))
      Commands for Weaviate:
      \(rows(weaviate))
      Steps of Weaviate repairs; logtriage fix chooses them and their order:
      \(rows(steps))
      """
    let rest =
      ofAll ? groups : "Run logtriage help all for the others, such as mcp for coding assistants."
    return """
      logtriage: find what is broken in a Docker stack, why, and how to fix it

        logtriage                        analyse the compose project in this folder
        logtriage app.log                analyse a log, a folder of logs or a bundle
        logtriage shop-db-1              analyse a container or a compose project
        docker logs db 2>&1 | logtriage  analyse standard input, also that of a build

      Common commands:
      \(rows(everyday))
      \(rest)
      Run logtriage COMMAND -h for a summary, or --help for details.
      Exit status: 0 nothing found; 1 problem found; 2 usage error; 3 incomplete input

      """
  }

  /// The commands that share a first word, for one that was given alone.
  static func group(_ word: String) -> String {
    let rows = CommandRegistry.group(word).map { command in
      let syntax = command.syntax
      return "  logtriage \(syntax.title) \(syntax.operands.usage)\n      \(syntax.summary)\n"
    }
    return "Usage: logtriage \(word) COMMAND\n\n\(rows.joined())"
  }
}
