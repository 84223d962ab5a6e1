import JSON
import Weaviate

/// The file system below a node's data path, in kilobytes.
struct DiskUse {
  var device: String
  var isFull: Bool
  var total: Int
  var used: Int
  var available: Int
  var mountPoint: String

  var isInMemory: Bool { ["tmpfs", "shm"].contains(device) }

  /// Reads the output of `df -Pk`.
  init?(_ output: String) {
    let fields = output.lines.last?.split(separator: " ", maxSplits: 5) ?? []
    let numbers = fields.dropFirst().prefix(3).compactMap { Int($0) }.filter { $0 < 1 << 50 }
    guard fields.count == 6, numbers.count == 3 else { return nil }
    (device, isFull) = (String(fields[0]), fields[4] == "100%")
    (total, used, available) = (numbers[0], numbers[1], numbers[2])
    mountPoint = String(fields[5].drop { $0 == " " })
  }
}

/// The calls of the container engine that repairs share.
extension ClusterRepair {
  var isComposed: Bool { options.containers.isEmpty }

  /// Runs `docker`; after a signal it throws, unless the call is a cleanup.
  @discardableResult
  func docker(
    _ arguments: [String], input: String? = nil, output: String? = nil, isCleanup: Bool = false
  ) throws -> String {
    guard isCleanup || !host.isInterrupted else { throw RepairError.interrupted }
    if arguments.contains(where: ["up", "start", "stop", "restart"].contains) { forgetRoutes() }
    return try host.docker(EngineCall(arguments: arguments, input: input, output: output))
  }

  @discardableResult
  func compose(_ arguments: [String]) throws -> String {
    try requireProject()
    return try docker(prefix + arguments)
  }

  /// The arguments before a verb that `docker` and `docker compose` both have.
  var prefix: [String] { isComposed ? ["compose"] + options.compose : [] }

  /// Such a call as a line for a shell.
  func dockerLine(_ words: [String]) -> String { Self.shellLine(["docker"] + prefix + words) }

  // MARK: Containers

  /// A minute for nodes to write their memory to disk, or the longer time of the compose file.
  ///
  /// It is always passed, since a container keeps the time with which it was created.
  func grace(_ nodes: [RepairNode]) -> [String] {
    let written = nodes.compactMap { config["services"]?[$0.service]?["stop_grace_period"]?.string }
    return ["-t", "\(written.map(Self.seconds).reduce(60, max))"]
  }

  /// The whole seconds of a duration as Compose prints it, such as `1m30s`.
  private static func seconds(in duration: String) -> Int {
    let factors: [Substring: Double] = ["h": 3600, "m": 60, "s": 1]
    let parts = zip(duration.split(whereSeparator: \.isLetter), duration.split { !$0.isLetter })
    let seconds: [Double] = parts.map { number, unit in (Double(number) ?? 0) * (factors[unit] ?? 0)
    }
    return Int(exactly: seconds.reduce(0, +).rounded(.up)) ?? 0
  }

  func stop(_ nodes: [RepairNode]) throws {
    try requireDataSurvives(.stop, of: nodes)
    try docker(prefix + ["stop"] + grace(nodes) + nodes.services)
  }

  func restart(_ node: RepairNode) throws {
    try requireDataSurvives(.stop, of: [node])
    try docker(prefix + ["restart"] + grace([node]) + [node.service])
  }

  func isRunning(_ node: RepairNode) throws -> Bool {
    let filter = isComposed ? [node.service] : ["--filter", "name=^/?\(node.service)$"]
    return try !docker(prefix + ["ps", "--quiet"] + filter).lines.isEmpty
  }

  /// What `docker inspect` says of a node's container, running or not; nil if it has none.
  func inspection(of node: RepairNode) throws -> JSONValue? {
    try inspection(ofService: node.service)
  }

  /// A node as its container is set up; nil if it has none.
  func settings(ofContainer node: RepairNode) throws -> RepairNode? {
    try inspection(of: node).map { RepairNode(container: node.service, inspection: $0) }
  }

  func inspection(ofService service: String) throws -> JSONValue? {
    let ids: [String] =
      try isComposed ? compose(["ps", "--all", "--quiet", service]).lines : [service]
    guard !ids.isEmpty else { return nil }
    // The list includes the containers of `compose run`.
    return JSONValue(try docker(["container", "inspect"] + ids).utf8)?.elements.first {
      !isComposed || $0["Config"]?["Labels"]?["com.docker.compose.oneoff"]?.string != "True"
    }
  }

  /// The compose files of the project: those that were named, or those of a node's container.
  func composeFiles() throws -> [String] {
    let named = zip(options.compose, options.compose.dropFirst()).filter { $0.0 == "-f" }.map(\.1)
    guard named.isEmpty else { return named }
    let labels = try nodes.compactMap(inspection).first?["Config"]?["Labels"]
    return (labels?["com.docker.compose.project.config_files"]?.string ?? "").split(separator: ",")
      .map(String.init).filter { !Self.isTemporaryFile($0) }
  }

  func logs(of nodes: [RepairNode], _ filter: String...) throws -> [String] {
    try nodes.flatMap { node in
      let arguments = prefix + ["logs"] + filter + [node.service]
      return try host.docker(EngineCall(arguments: arguments, joinsErrors: true)).lines
    }
  }

  /// Runs some work while idle containers hold an address and the volumes of each node.
  func withPlaceholders(
    for nodes: [RepairNode], seconds: Int, _ flags: [String] = [],
    _ work: (_ ids: [String]) throws -> Void
  ) throws {
    var ids: [String] = []
    // They remove themselves after a timeout, so a failed removal is ignored.
    defer { if !ids.isEmpty { _ = try? docker(["rm", "-f"] + ids, isCleanup: true) } }
    for node in nodes {
      ids += try newContainer(node, ["-d"] + flags, ["sleep", "\(seconds)"]).lines.suffix(1)
    }
    try work(ids)
  }

  // MARK: Temporary settings

  /// The compose file with temporary settings, so that the user's files are never edited.
  static let temporaryFile: String = ".logtriage-rebuild.json"

  static func isTemporaryFile(_ path: String) -> Bool { path.hasSuffix(temporaryFile) }

  /// Fails unless these nodes can get new containers, and stop, with their names and data.
  func requireRecreatable(_ wanted: [RepairNode]) throws {
    guard !wanted.isEmpty else { return }
    try requireProject(because: "only a compose project can give \(wanted.list) other settings")
    try requireNames(wanted.filter { config["services"]?[$0.service]?["hostname"] == nil })
    try requireRestartable(wanted)
    try requireDataSurvives(.recreation, of: wanted)
  }

  /// This repair with one more compose file, which sets switches in the containers that it makes.
  func withTemporaryVariables(of wanted: [RepairNode], _ switches: (RepairNode) -> [String: Bool])
    throws -> ClusterRepair
  {
    var services: [String: JSONValue] = [:]
    for node in wanted {
      let variables = switches(node).mapValues { JSONValue.string("\($0)") }
      services[node.service] = .object(["environment": .object(variables)])
    }
    try host.write(JSONValue.object(["services": .object(services)]).line, to: Self.temporaryFile)
    // Only a container tells which files compose has chosen by itself.
    if try composeFiles().isEmpty {
      try compose(["up", "--no-start", "--no-deps", "--no-recreate"] + wanted.services)
    }
    let implied: [String] = try options.compose.contains("-f") ? [] : composeFiles()
    var changed: ClusterRepair = self
    changed.options.compose += (implied + [Self.temporaryFile]).flatMap { ["-f", $0] }
    return changed
  }

  // MARK: Programs in containers

  /// Runs a program in a node's running container.
  @discardableResult
  func exec(_ node: RepairNode, _ command: [String], output: String? = nil) throws -> String {
    let verb = isComposed ? ["exec", "-T"] : ["exec"]
    return try docker(prefix + verb + [node.service] + command, output: output)
  }

  /// Runs a program in a new container with a node's volumes; it works while the node does not.
  @discardableResult
  func runWithVolumes(
    _ node: RepairNode, _ program: String, _ arguments: [String], input: String? = nil
  ) throws -> String {
    try newContainer(node, [isComposed ? "-T" : "-i"], [program] + arguments, input: input)
  }

  private func newContainer(
    _ node: RepairNode, _ mode: [String], _ command: [String], input: String? = nil
  ) throws -> String {
    let flags: [String] = ["--rm"] + mode + ["--entrypoint"] + command.prefix(1)
    let arguments = Array(command.dropFirst())
    if isComposed { return try composeRun(node, flags, arguments, input: input) }
    let start: [String] = ["run", "--pull", "never", "--volumes-from", node.service]
    return try docker(start + flags + [node.image] + arguments, input: input)
  }

  /// Runs a script with lines as its input, for lists that are too long for arguments.
  @discardableResult
  func script(
    _ text: String, on node: RepairNode, in folder: String = ".", reading lines: [String]
  ) throws -> [String] {
    try withInputFile(lines.map { $0 + "\n" }.joined()) { file in
      try script(text, on: node, in: folder, input: file)
    }
  }

  /// Puts a text into a temporary file, for the standard input of a call.
  @discardableResult
  func withInputFile<Result>(_ text: String, _ work: (String) throws -> Result) throws -> Result {
    let file = ".logtriage-list.txt"
    defer { host.remove(file) }
    try host.write(text, to: file)
    return try work(file)
  }

  /// Runs a script beside a node, in its data path or a folder below it, and returns its lines.
  @discardableResult
  func script(
    _ text: String, on node: RepairNode, in folder: String = ".", _ arguments: [String] = [],
    input: String? = nil
  ) throws -> [String] {
    let command = Self.shell(text, in: "\(node.dataPath)/\(folder)", arguments)
    return try runWithVolumes(node, "sh", command, input: input).lines
  }

  /// The arguments of `sh` for a script that ends at its first failure; no value is in its text.
  static func shell(_ text: String, in folder: String, _ arguments: [String] = []) -> [String] {
    ["-ec", "cd \"$1\"; shift\n\(text)", "sh", folder] + arguments
  }

  // MARK: Disks

  func disk(of node: RepairNode) throws -> DiskUse {
    let arguments = ["-Pk", node.dataPath]
    let output = try (try? exec(node, ["df"] + arguments)) ?? runWithVolumes(node, "df", arguments)
    guard let use = DiskUse(output) else {
      throw RepairError.unexpected("df does not describe the disk of \(node.service)")
    }
    return use
  }
}

extension String {
  /// The lines that are not empty.
  var lines: [String] { split(whereSeparator: \.isNewline).map(String.init) }
}
