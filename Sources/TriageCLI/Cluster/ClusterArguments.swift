import WeaviateTriage
import Findings
import Weaviate

/// The arguments that `cluster` and `probe` share: node addresses and the API key.
package struct ClusterArguments {
  var endpoints: [NodeEndpoint] = []
  var saved: [String]
  var composeFiles: [String]
  var format: PageFormat
  var threshold: Severity
  var width: Int?
  var timeout: Double
  var keyFile: String?
  var usesContainerKeys: Bool
  var authorityFile: String?

  /// The options that `cluster` and `probe` have in common.
  static let options: [OptionSyntax] = [
    OptionSyntax(
      "--node", .text("URL"), isRepeatable: true,
      summary: "a node's address: http://HOST:PORT or NAME=http://HOST:PORT"),
    OptionSyntax(
      "--compose", .file, isRepeatable: true, summary: "the compose file of the cluster"),
    OptionSyntax(
      "--key-file", .file,
      summary: "read the API key or OIDC token from FILE (default: use $WEAVIATE_API_KEY)"),
    OptionSyntax("--ca-file", .file, summary: "CA certificates to trust for HTTPS"),
    OptionSyntax("--timeout", .seconds(0.1...120), summary: "time limit for each response"),
    OptionSyntax(
      "--format", .choice("FORMAT", ["terminal", "markdown", "json"]), summary: "output format"
    ),
    OptionSyntax(
      "--width", .integer("COLUMNS", 40...1000),
      summary: "output width (default: terminal width, or 80)"),
  ]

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

  /// The key from the named file or the environment; nil for none.
  func key(_ environment: [String: String], readFile: (String) throws -> [UInt8]) throws -> String?
  {
    var text = environment["WEAVIATE_API_KEY"] ?? environment["WEAVIATE_TOKEN"] ?? ""
    if let keyFile {
      text = String(decoding: try readFile(keyFile).prefix(64 << 10), as: UTF8.self)
    }
    let key = text.filter { !$0.isWhitespace }
    return key.isEmpty ? nil : key
  }
}
