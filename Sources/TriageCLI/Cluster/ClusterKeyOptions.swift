import Monitoring

/// The options that choose the API key for Weaviate nodes.
package struct ClusterKeyOptions {
  /// The key from --key-file or the environment; it is tried first.
  var key: String?
  /// Whether a node that refuses a request gets the key from its own container.
  var usesContainerKeys = true

  static let noContainerKey: OptionSyntax = OptionSyntax(
    "--no-container-key", summary: "do not take the API key of a Weaviate node from its container")
  static let syntax: [OptionSyntax] = [
    OptionSyntax(
      "--key-file", .file,
      summary: "read the API key or OIDC token from FILE (default: use $WEAVIATE_API_KEY)"),
    noContainerKey,
  ]

  init(_ words: CommandWords, _ commandContext: CommandContext) throws(UsageError) {
    let environment = commandContext.terminal.environment
    var text = environment["WEAVIATE_API_KEY"] ?? environment["WEAVIATE_TOKEN"] ?? ""
    if let path = words["--key-file"] {
      guard let bytes = try? commandContext.readFile(path) else {
        throw UsageError("--key-file \(path) cannot be read")
      }
      text = String(decoding: bytes.prefix(64 << 10), as: UTF8.self)
    }
    text.removeAll(where: \.isWhitespace)
    key = text.isEmpty ? nil : text
    usesContainerKeys = !words.has("--no-container-key")
  }
}

extension LiveEvidence {
  /// The same source, with the keys that the options choose.
  func using(_ options: ClusterKeyOptions) -> LiveEvidence {
    var source = self
    source.bearer = options.key
    source.usesContainerKeys = options.usesContainerKeys
    return source
  }
}
