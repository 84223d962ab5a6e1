import Builds
import Basics
import Docker
import Findings
import Interpretation
import LogImport
import LogStream

/// The type of an input, detected from its name and first bytes.
package enum EvidenceKind: Equatable, Sendable {
  case log
  /// The log of several services, each line with its service in front.
  case composeLog
  case composeFile
  case environmentFile
  case inspect
  case events
  case containerList
  case composeOutput
  case apiResponse
  /// The results of the checks of a running stack, as `collect` saves them.
  case checks
  /// What `collect` saw in the project folder, and what the history had kept.
  case workspace
  /// Not evidence by itself; compose checks may still look into it.
  case other(why: String)
  case empty

  /// The name that the report uses.
  package var format: String {
    switch self {
    case .log: "log"
    case .composeLog: "compose-log"
    case .composeFile: "compose-file"
    case .environmentFile: "env-file"
    case .inspect: "docker-inspect"
    case .events: "docker-events"
    case .containerList: "docker-ps"
    case .composeOutput: "compose-output"
    case .apiResponse: "weaviate-api"
    case .checks: "checks"
    case .workspace: "workspace"
    case .other: "other"
    case .empty: "empty"
    }
  }

  /// The number of first bytes that classification needs.
  static let headBytes = 64 << 10

  /// Classifies a file by its path, its first `headBytes` and its role in a bundle.
  ///
  /// A file that the user named (`isNamed`) is taken for a log when it is nothing else.
  init(path: String, head: [UInt8], isNamed: Bool, _ role: BundleLayout.Role? = nil) {
    if let known = Self.inBundle(head, role) {
      self = known
      return
    }
    let name = path.lastPathPart ?? path
    let folders = path.split(separator: "/").dropLast().map(String.init)
    if Self.isResponse(name, folders) {
      self = .apiResponse
    } else if name == ".env" {
      self = .environmentFile
    } else if head.isEmpty {
      self = .empty
    } else if let wrapper = LogReader.wrapperFormat(head: head) {
      self = wrapper.namesContainers ? .composeLog : .log
    } else if Self.isBinary(head) {
      self = .other(why: "binary content")
    } else if name.hasSuffix(".json"), Self.isNestedTooDeep(head) {
      self = .other(why: Self.tooDeep)
    } else {
      let hasMark = head.starts(with: [0xEF, 0xBB, 0xBF])
      let text = String(decoding: head.dropFirst(hasMark ? 3 : 0), as: UTF8.self)
      self =
        Self.ownOutput(text) ?? Self.engineResponse(text)
        ?? Self.byName(name, folders, text, isNamed: isNamed)
    }
  }

  /// Whether a tenth of the first bytes are NUL, unless those are holes between lines of text.
  private static func isBinary(_ head: [UInt8]) -> Bool {
    guard head.prefix(4096).count(where: { $0 == 0 }) * 10 > min(head.count, 4096) else {
      return false
    }
    var rest: [UInt8] = []
    head.withByteText { text in _ = text.forEachPartBetweenNULRuns { rest += $0.array } }
    let controls = rest.count { $0 < 0x08 || $0 > 0x0D && $0 < 0x20 && $0 != 0x1B }
    return !rest.contains(0x0A) || controls * 100 > rest.count
  }

  /// The limit of the JSON reader.
  private static let maxDepth = 512
  static let tooDeep: String = "JSON that is nested more than \(maxDepth) levels deep"

  private static func isNestedTooDeep(_ head: [UInt8]) -> Bool {
    var (depth, isInString, isEscaped) = (0, false, false)
    for byte in head where depth <= maxDepth {
      switch byte {
      case _ where isEscaped: isEscaped = false
      case UInt8(ascii: "\\"): isEscaped = true
      case UInt8(ascii: "\""): isInString.toggle()
      case UInt8(ascii: "["), UInt8(ascii: "{"): depth += isInString ? 0 : 1
      case UInt8(ascii: "]"), UInt8(ascii: "}"): depth -= isInString ? 0 : 1
      default: break
      }
    }
    return depth > maxDepth
  }

  /// The kind of a file that its path in a bundle determines.
  private static func inBundle(_ head: [UInt8], _ role: BundleLayout.Role?) -> EvidenceKind? {
    switch role {
    case nil, .anything: nil
    case .foreign(let why): .other(why: why)
    case _ where head.isEmpty: .empty
    case .log: .log
    case .events: .events
    case .engineResponse:
      engineResponse(String(decoding: head, as: UTF8.self))
        ?? .other(why: "the output of a command that is no known answer of the engine")
    }
  }

  /// The kind of a text that is surely a log: of one service or of several.
  init(linesOf head: [UInt8]) {
    let wrapper = LogReader.wrapperFormat(head: head)
    let isCombined =
      wrapper?.namesContainers ?? Self.isPrefixed(String(decoding: head, as: UTF8.self))
    self = isCombined ? .composeLog : .log
  }

  /// The kind of a response of the engine; nil for any other text.
  init?(engineResponse bytes: [UInt8]) {
    let text = String(decoding: bytes.prefix(Self.headBytes), as: UTF8.self)
    guard let kind = Self.engineResponse(text) else { return nil }
    self = kind
  }

  package var isLog: Bool { self == .log || self == .composeLog }

  var isEngineResponse: Bool { self == .inspect || self == .events || self == .containerList }

  /// Whether it may be a log that was quoted, wrapped or exported.
  var mayBeSaved: Bool {
    switch self {
    case .log, .composeLog: true
    case .other(let why): why == Self.unknownJSON || why == Self.unknown
    default: false
    }
  }

  /// Files of a project that have no ending and are no logs.
  private static let buildFiles: Set<String> = [
    "makefile", "gemfile", "rakefile", "procfile", "pipfile",
    "license", "readme",
  ]

  package static let mounted = "mounted configuration or source"
  private static let unknownJSON = "JSON of no known kind"
  private static let unknown = "not a log, a compose file or an answer of the engine or the API"

  private static let responseNames: Set<String> = [
    "ready", "live", "meta", "nodes", "nodes-verbose", "cluster-statistics", "statistics",
    "schema", "schema-local", "sharding-state",
  ]

  /// Whether a path is that of a saved API response, such as `api/weaviate-node1/meta.json`.
  private static func isResponse(_ name: String, _ folders: [String]) -> Bool {
    guard !folders.isEmpty, let dot = name.lastIndex(of: "."),
      ["json", "txt", "status"].contains(name[name.index(after: dot)...])
    else { return false }
    let stem = String(name[..<dot])
    return responseNames.contains(stem)
      || ["shards-", "count-", "sharding-state-"].contains { stem.hasPrefix($0) }
      || (folders.count >= 2 && folders[folders.count - 2] == "api")
  }

  /// Detects logtriage's own output, whose reports quote log lines: `"schema": "logtriage.report/1"`.
  private static func ownOutput(_ text: String) -> EvidenceKind? {
    let start = text.drop { $0.isWhitespace || $0 == "\u{FEFF}" }.prefix(200)
    guard start.first == "{" else { return nil }
    if ChecksFile.begins(String(start)) { return .checks }
    if Workspace.begins(start) || StackHistory.begins(start) { return .workspace }
    let isOwn = ["\"schema\": \"logtriage.", "\"schema\":\"logtriage."].contains(
      where: start.contains)
    return isOwn ? .other(why: "a report of logtriage: name the logs that it was made of") : nil
  }

  /// The kind of the output of `docker inspect`, `ps` or `events`; nil for any other text.
  ///
  /// Keys decide, as in `[{"Name":"a","Status":"died","Type":"container"}]`, or a table's header.
  private static func engineResponse(_ text: String) -> EvidenceKind? {
    let whole = text.drop { $0.isWhitespace || $0 == "\u{FEFF}" }
    let start = EngineResponse.start(of: whole)
    // A JSON log may also follow an error line; every response names an image.
    guard
      start.startIndex == whole.startIndex
        || ["\"Image\"", "\"Actor\"", " IMAGE ", "image="].contains(where: start.contains),
      let first = start.first
    else { return nil }
    if first.isNumber { return areEvents(start) ? .events : nil }
    guard "[{CN".contains(first) else { return nil }
    // `docker inspect` prints a list, with `--format '{{json .}}'` an object.
    if first == "[" || first == "{", text.contains("\"State\""), text.contains("\"Id\""),
      text.contains("\"Config\"") || text.contains("\"HostConfig\"")
    {
      return .inspect
    }
    // Podman prints its containers as one list over many lines.
    if first == "[", text.contains("\"Names\""), text.contains("\"State\"") {
      return .containerList
    }
    let firstLine = start.prefix { !$0.isNewline }
    // One list of events, or events that `jq` pretty-printed.
    if first == "[" || firstLine == "{", isSpreadEvent(start.prefix(4000)) { return .events }
    if firstLine.hasPrefix("{"), !firstLine.contains("\"Names\""),
      ["\"Action\"", "\"status\"", "\"Status\""].contains(where: firstLine.contains),
      firstLine.contains("\"Type\"") || firstLine.contains("\"Actor\"")
    {
      return .events
    }
    let isTable =
      firstLine.hasPrefix("CONTAINER ID")
      || firstLine.hasPrefix("NAME ") && firstLine.contains("STATUS")
    let isListed =
      firstLine.hasPrefix("{")
      && ["\"Names\"", "\"RunningFor\""].contains(where: firstLine.contains)
    return isTable || isListed ? .containerList : nil
  }

  private static func isSpreadEvent(_ text: Substring) -> Bool {
    text.contains("\"Actor\"") && text.contains("\"Action\"")
      || text.contains("\"Status\"")
        && ["\"Type\": \"container\"", "\"Type\":\"container\""].contains(where: text.contains)
  }

  /// Whether the lines are output of `docker events` or `podman events`.
  ///
  /// `2026-11-22T20:22:58.5Z container die abc (exitCode=3, image=bb:2, name=e1)`
  private static func areEvents(_ text: Substring) -> Bool {
    let lines = text.utf8.prefix(16 << 10).split { $0 == 0x0a || $0 == 0x0d }.prefix(20)
      .map { String(decoding: $0, as: UTF8.self) }
    let kinds: Set<Substring> = ["container", "image", "network", "volume", "pod"]
    // Podman's time is four words.
    return lines.allSatisfy { line in
      let words = line.split(separator: " ", maxSplits: 5)
      return [1, 4].contains { $0 < words.count && kinds.contains(words[$0]) }
    }
      && !ContainerEvent.list(lines: Array(lines.joined(separator: "\n").utf8)).events.isEmpty
  }

  private static func byName(
    _ name: String, _ folders: [String], _ text: String, isNamed: Bool
  ) -> EvidenceKind {
    let lower = name.lowercased()
    if lower.hasSuffix(".yaml") || lower.hasSuffix(".yml") {
      let hasServices = text.split(whereSeparator: \.isNewline).contains { line in
        line.hasPrefix("services:") || line.hasPrefix("\"services\":")
          || (line.hasPrefix("include:") && lower.contains("compose"))
      }
      return hasServices ? .composeFile : .other(why: "a YAML file without services")
    }
    if folders.contains("files") { return .other(why: mounted) }
    if !isNamed, Dockerfile.isName(name) || lower == "requirements.txt" {
      return .other(why: "a file of a build")
    }
    if lower.hasPrefix("compose-up") || startsLikeComposeOutput(text) { return .composeOutput }
    if isPrefixed(text) { return .composeLog }
    let isLogName =
      [".log", ".txt", ".out", ".err", ".jsonl", ".ndjson"].contains { lower.contains($0) }
      || !lower.contains(".") && !buildFiles.contains(lower)
    if lower.hasSuffix(".json"), startsLikeResponse(text) { return .apiResponse }
    let ending = lower.split(separator: ".").dropFirst().last.map(String.init) ?? ""
    let isScript = text.hasPrefix("#!/") && !lower.contains(".")
    if StackFrame.fileEndings.contains(ending) || isScript { return .other(why: "source code") }
    if isLogName || isNamed { return .log }
    if lower.hasSuffix(".json") { return .other(why: unknownJSON) }
    return .other(why: unknown)
  }

  /// Whether the text starts like a response of Weaviate's API: `{"grpcMaxMessageSize":104858000,…`.
  private static func startsLikeResponse(_ text: String) -> Bool {
    let starts = text.split(maxSplits: 2, whereSeparator: \.isNewline).prefix(2).compactMap(\.first)
    // Two lines that each begin an object are a log of JSON records.
    guard starts != ["{", "{"] else { return false }
    return [
      "\"leaderId\"", "\"vectorIndexingStatus\"", "\"batchStats\"", "\"classes\"",
      "\"shardingState\"", "\"activityStatus\"", "\"Aggregate\"", "\"grpcMaxMessageSize\"",
    ].contains { text.contains($0) }
  }

  /// Whether the text starts with compose's progress lines.
  ///
  /// `Creating network "orders_default" with the default driver` is one.
  private static func startsLikeComposeOutput(_ text: String) -> Bool {
    let lines = text.utf8.split(separator: UInt8(ascii: "\n"), maxSplits: 40).prefix(40)
    // The first byte rules out most log lines.
    let progress = lines.filter { $0.first == UInt8(ascii: "C") || $0.first == UInt8(ascii: " ") }
      .map(Substring.init).filter { line in
        line.hasPrefix("Creating network") || line.hasPrefix("Creating volume")
          || (line.hasPrefix("Creating ") && line.contains(" ... "))
          || (line.hasPrefix(" Container ")
            && ["Creat", "Start", "Recreat"].contains { line.contains($0) })
          || (line.hasPrefix(" Network ") && line.contains("Creat"))
      }
    return progress.count >= 2 || lines.prefix(8).map(Substring.init).contains(where: beginsBuild)
  }

  /// Whether a line begins a build, or the summary of its failed step.
  private static func beginsBuild(_ line: Substring) -> Bool {
    Array(line.utf8).withUnsafeBytes { StatusLine.beginsBuild(ByteText($0)) }
      || line.hasPrefix(" > [") && line.hasSuffix(":")
  }

  /// Whether most lines have a compose prefix, as in `web-1  | ready`.
  private static func isPrefixed(_ text: String) -> Bool {
    if text.hasPrefix("Attaching to ") { return true }
    let lines = text.utf8.split(separator: UInt8(ascii: "\n"), maxSplits: 60).prefix(60)
    let others = lines.filter { !isPrefixed($0) }
    // Compose prints `web-1 exited with code 1` without a prefix.
    let ends = others.count { String(Substring($0)).withByteText(ComposeExit.init) != nil }
    let prefixed = lines.count - others.count
    return prefixed > 0 && prefixed * 10 >= (lines.count - ends) * 9
  }

  /// Whether a line begins with one word of at most 80 bytes, blanks and a bar.
  private static func isPrefixed(_ line: Substring.UTF8View) -> Bool {
    let blank = UInt8(ascii: " ")
    let name = line.prefix(100).drop { $0 == 0x1B || $0 == UInt8(ascii: "[") || $0 == blank }
      .prefix { $0 != blank && $0 != UInt8(ascii: "|") }
    let rest = line[name.endIndex...]
    return !name.isEmpty && name.count <= 80 && rest.first == blank
      && rest.drop { $0 == blank }.first == UInt8(ascii: "|")
  }
}
