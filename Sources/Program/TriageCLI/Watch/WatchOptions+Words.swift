import Diagnosis
import Findings
import Intake
import Live
import Collecting
import Monitoring

extension WatchOptions {
  init(_ words: CommandWords, _ environment: [String: String] = [:]) throws(UsageError) {
    self.init()
    names = words.operands
    if names.contains("-") {
      guard names.count == 1 else {
        throw UsageError("- (standard input) cannot be combined with other names")
      }
      readsInput = true
      names = []
    }
    project = ProjectChoice.Options(words)
    let name = try project.project(environment)?.nameInEngine(environment) ?? project.name
    choice = ContainerChoice(project: name, labels: words.all("--label"))
    guard DockerInvocation.list(choice).arguments != nil else {
      throw UsageError("invalid value for --project or --label; use docker's syntax")
    }
    composeFiles = words.all("--compose")
    if let text = words["--tail"] {
      guard text == "all" || Int(text) != nil else {
        throw UsageError("--tail must be a number of lines, or all")
      }
      tail = Int(text)
    }
    since = words["--since"]
    if let text = words["--for"] {
      guard let seconds = WaitTime.seconds(text) else {
        throw UsageError("--for must be a duration such as 90s, 10m or 2h")
      }
      duration = seconds
    }
    if let text = words["--until"] {
      guard let time = Timestamp(rfc3339: text) else {
        throw UsageError("--until must be a time such as 2026-01-02T03:04:05Z")
      }
      until = time
    }
    exitConfidence = words["--exit-on"].flatMap { Confidence(rawValue: $0) }
    report = words["--report"]
    if words.has("--verbose") { minSeverity = .info }
    queriesNodes = !words.has("--no-api")
    showsObjects = words["--format"] == "jsonl"
    isPlain = words.has("--plain")
    findingCommand = words["--on-finding"]
    guard findingCommand.map({ $0.contains { $0 != " " } }) ?? true else {
      throw UsageError("--on-finding needs a program")
    }
    try readNotifyOptions(words)
  }

  private mutating func readNotifyOptions(_ words: CommandWords) throws(UsageError) {
    notifyCommand = words["--notify"]
    guard notifyCommand?.allSatisfy(\.isWhitespace) == false else {
      if words.has("--notify") { throw UsageError("--notify needs a program") }
      if let name = ["--notify-test", "--settle"].first(where: words.has) {
        throw UsageError("\(name) needs --notify COMMAND")
      }
      return
    }
    guard !words.has("--no-redact") else {
      throw UsageError("--notify cannot be combined with --no-redact: messages leave this machine")
    }
    guard let text = words["--settle"] else { return }
    guard let seconds = WaitTime.seconds(text), seconds >= 1 else {
      throw UsageError("--settle must be a duration of at least a second, such as 30s or 2m")
    }
    settleTime = seconds
  }

  static let syntax: [OptionSyntax] = [
    OptionSyntax(
      "--label", .text("KEY=VALUE"), isRepeatable: true, summary: "only containers with this label"),
    OptionSyntax(
      "--compose", .file, isRepeatable: true,
      summary: "the compose file (default: the path in the container labels)"),
    OptionSyntax(
      "--tail", .text("LINES"),
      summary: "number of earlier log lines to read, or all (default 20000)"),
    OptionSyntax(
      "--since", .text("TIME"), summary: "read log lines since TIME (as in docker logs --since)"),
    OptionSyntax("--for", .text("TIME"), summary: "stop after a duration such as 90s, 10m or 2h"),
    OptionSyntax("--until", .text("TIME"), summary: "stop at this time (RFC 3339)"),
    OptionSyntax(
      "--exit-on", .choice("CONFIDENCE", ["possible", "likely", "confirmed"]),
      summary: "stop when a cause reaches this confidence"),
    OptionSyntax(
      "--report", short: "o", .file, otherName: "--output",
      summary: "write the report to FILE on exit and on SIGUSR1; the extension (.md, .html or "
        + ".json) selects the format; also --output"),
    OptionSyntax(
      "--format", .choice("FORM", ["terminal", "jsonl"]),
      summary: "output format (jsonl prints one JSON line per finding, diagnosis and state)"),
    OptionSyntax("--plain", summary: "print lines instead of the interactive screen"),
    OptionSyntax(
      "--on-finding", .text("COMMAND"),
      summary: "run a program for each finding, with the finding as JSON on standard input"),
    OptionSyntax(
      "--notify", .text("COMMAND"),
      summary: "run a program when an incident has settled, has another cause or is over, with a "
        + "short message on standard input"),
    OptionSyntax("--notify-test", summary: "send one message through --notify now, and exit"),
    OptionSyntax(
      "--settle", .text("TIME"),
      summary: "how long a fault must last before --notify reports it (default 30s)"),
    OptionSyntax("--verbose", summary: "also show informational findings"),
    OptionSyntax("--no-api", summary: "do not query Weaviate nodes"),
    OptionSyntax("--patterns", .folder, isRepeatable: true, summary: "add signatures and causes"),
    OptionSyntax.ignore,
    OptionSyntax("--no-redact", summary: "do not hide passwords and keys"),
  ]
}
