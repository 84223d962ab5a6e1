import Collecting

/// The options that choose the API key for Weaviate nodes.
struct ClusterKeyOptions {
  /// The key from --key-file or the environment; it is tried first.
  var key: String?
  /// Whether a node that refuses a request gets the key from its own container.
  var usesContainerKeys = true

  init(_ words: CommandWords, _ commandContext: CommandContext) throws(UsageError) {
    do {
      key = try commandContext.apiKey(file: words["--key-file"])
    } catch {
      throw UsageError("--key-file \(error.path) cannot be read")
    }
    usesContainerKeys = !words.has("--no-container-key")
  }
}

/// A key file that cannot be read.
struct KeyFileError: Error, CustomStringConvertible {
  let path: String

  var description: String { "\(path): cannot be read" }
}

extension CommandContext {
  /// The key in a file, or else in the first of the variables that is set; nil if it is empty.
  func apiKey(
    file: String?, variables: [String] = ["WEAVIATE_API_KEY", "WEAVIATE_TOKEN"]
  ) throws(KeyFileError) -> String? {
    var text = variables.compactMap { environment[$0] }.first ?? ""
    if let file {
      guard let bytes = try? readFile(file) else { throw KeyFileError(path: file) }
      text = String(decoding: bytes.prefix(64 << 10), as: UTF8.self)
    }
    text.removeAll(where: \.isWhitespace)
    return text.isEmpty ? nil : text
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
