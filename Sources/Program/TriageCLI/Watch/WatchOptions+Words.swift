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
    since = words.engineSince(environment)
    if let text = words["--for"] {
      guard let seconds = WaitTime.seconds(text) else {
        throw UsageError("--for must be a duration such as 90s, 10m or 2h")
      }
      duration = seconds
    }
    if let text = words["--until"] {
      guard let time = TimeBound(text, in: words.zone ?? .utc)?.fixedTimes?.upperBound else {
        throw UsageError("--until must be a time such as 2026-01-02T03:04:05Z")
      }
      until = time
    }
    exitConfidence = words["--exit-on"].flatMap { Confidence(rawValue: $0) }
    report = words["--report"] ?? words["--output"]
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
}
