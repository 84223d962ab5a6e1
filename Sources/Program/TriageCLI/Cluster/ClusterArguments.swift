import WeaviateTriage
import Findings
import Collecting
import Weaviate

/// The arguments that `cluster` and `probe` share: node addresses and the API key.
struct ClusterArguments {
  var endpoints: [NodeEndpoint] = []
  var saved: [String]
  var composeFiles: [String]
  /// The project that `-p`, `-f`, `--env-file` and `--profile` select; nil without them.
  var project: ProjectChoice?
  var format: PageFormat
  var threshold: Severity
  var width: Int?
  var timeout: Double
  var keyFile: String?
  var usesContainerKeys: Bool
  var authorityFile: String?

  /// Rejected options: a key on the command line is visible in the process list.
  static let refused: [String: String] = {
    let reason =
      "other users can see a key on the command line; set WEAVIATE_API_KEY or use --key-file"
    return Dictionary(
      uniqueKeysWithValues: ["--api-key", "--key", "--token", "--bearer", "--password"].map {
        ($0, reason)
      })
  }()

  /// Parses the shared arguments; `timeout` is the default request timeout in seconds.
  init(_ words: CommandWords, timeout: Double) throws(UsageError) {
    saved = words.all("--saved")
    composeFiles = words.all("--compose")
    format = words["--format"].flatMap(PageFormat.init) ?? .terminal
    threshold = words["--threshold"].flatMap(Severity.init) ?? .warning
    width = words["--width"].flatMap(Int.init)
    self.timeout = words["--timeout"].flatMap(Double.init) ?? timeout
    keyFile = words["--key-file"]
    usesContainerKeys = !words.has("--no-container-key")
    authorityFile = words["--ca-file"]
    for value in words.all("--node") {
      guard let endpoint = NodeEndpoint(value) else {
        throw UsageError(
          "--node must be http://HOST:PORT or NAME=http://HOST:PORT without a password")
      }
      guard !endpoints.contains(where: { $0.service == endpoint.service }) else {
        throw UsageError("--node \(endpoint.service) is given twice")
      }
      endpoints.append(endpoint)
    }
  }

  /// Finds the project of compose's options; with `-p` and no file, the engine knows the files.
  mutating func selectProject(_ words: CommandWords, _ environment: [String: String])
    throws(UsageError)
  {
    let options = ProjectChoice.Options(words)
    guard !options.isEmpty else { return }
    guard composeFiles.isEmpty, saved.isEmpty else {
      throw UsageError(
        "-p, -f, --env-file and --profile cannot be combined with --compose or --saved")
    }
    guard let name = options.name, options.files.isEmpty else {
      project = try options.project(environment)
      return
    }
    project = ProjectChoice(started: name, profiles: options.profiles, environment)
    if project == nil {
      throw UsageError("the project \(name) has no container; name its file with -f")
    }
  }

  /// A transport that trusts `--ca-file`.
  func transport(_ commandContext: CommandContext, perHost: Int = 4) -> WebTransport {
    WebTransport(
      environment: commandContext.environment, authorityFile: authorityFile, perHost: perHost)
  }
}
