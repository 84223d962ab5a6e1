import JSON

extension SavedResponse {
  /// Recognises responses by their shape, whatever the file is called.
  ///
  /// Accepts a plain body, the output of `curl -i`, and one JSON text with many responses. The path
  /// names the node if the content does not. The result is empty for any other file.
  static func recognise(path: String, bytes: [UInt8]) -> [SavedResponse] {
    let (status, body) = withoutHeader(bytes)
    guard let value = JSONValue(body) else { return [] }
    let words = PathWords(path)
    if let request = APIRequest(shape: value, words: words) {
      return [
        SavedResponse(
          service: words.service, request: request, status: status ?? 200, body: body,
          source: path)
      ]
    }
    return merged(value, path, words)
  }

  // MARK: curl -i

  /// Splits off a status line and headers; the last block counts (`100 Continue`, proxies).
  private static func withoutHeader(_ bytes: [UInt8]) -> (status: Int?, body: [UInt8]) {
    var rest = bytes[...]
    var status: Int?
    for _ in 0..<4 where rest.starts(with: Array("HTTP/".utf8)) {
      guard let end = blankLine(rest) else { break }
      let line = String(decoding: rest.prefix(64), as: UTF8.self).split(separator: " ")
      status = line.count > 1 ? Int(line[1].prefix(3)) : nil
      rest = rest[end...]
    }
    return (status, Array(rest))
  }

  /// The index after the first empty line.
  private static func blankLine(_ bytes: ArraySlice<UInt8>) -> Int? {
    var isLineEmpty = false
    for index in bytes.indices.prefix(1 << 16) {
      switch bytes[index] {
      case 0x0a where isLineEmpty: return index + 1
      case 0x0a: isLineEmpty = true
      case 0x0d: break
      default: isLineEmpty = false
      }
    }
    return nil
  }

  // MARK: Many responses in one text

  private static let maxParts = 4096

  /// Splits a text with many responses.
  ///
  /// The forms are `{"node1": {"nodes": …}}`, `{"nodes": {"node1": …}}` and
  /// `[{"url": …, "status": …, "body": …}]`.
  private static func merged(_ value: JSONValue, _ path: String, _ words: PathWords)
    -> [SavedResponse]
  {
    if value.isArray {
      return value.elements.prefix(maxParts).compactMap { listed($0, path, words) }
    }
    var result: [SavedResponse] = []
    for (outer, inner) in value.members.sorted(by: { $0.key < $1.key }).prefix(maxParts) {
      if let request = APIRequest(key: outer) {
        // A request with a response, or with one response per node.
        if APIRequest(shape: content(inner), words: words) != nil {
          if let response = part(inner, request, words.service, path) { result.append(response) }
        } else {
          result += inner.members.sorted { $0.key < $1.key }.prefix(maxParts)
            .compactMap { part($0.value, request, $0.key, path) }
        }
        continue
      }
      for (key, response) in inner.members.sorted(by: { $0.key < $1.key }).prefix(maxParts) {
        guard let request = APIRequest(key: key) else { continue }
        if let response = part(response, request, outer, path) { result.append(response) }
      }
    }
    return result
  }

  private static func listed(
    _ item: JSONValue, _ path: String, _ words: PathWords
  ) -> SavedResponse? {
    let address = item["url"]?.string ?? item["path"]?.string ?? item["request"]?.string ?? ""
    let isLocal = item["consistency"] == .bool(false) || item["consistency"]?.string == "false"
    guard var request = APIRequest(key: address) else { return nil }
    if request == .schema, isLocal { request = .schemaLocal }
    let named = item["node"]?.string ?? item["service"]?.string ?? item["via"]?.string
    let service: String = named ?? WebAddress(address)?.authority ?? words.service
    return part(item, request, service, path)
  }

  /// The response body, which may be wrapped in an object with its status.
  private static func content(_ value: JSONValue) -> JSONValue {
    value["body"] ?? value["answer"] ?? value["response"] ?? value["data"]?["body"] ?? value
  }

  private static func part(
    _ value: JSONValue, _ request: APIRequest, _ service: String, _ path: String
  ) -> SavedResponse? {
    var body = content(value)
    var status = value["status"]?.integer ?? value["http_code"]?.integer ?? 200
    if request == .ready || request == .live {
      if let number = value.integer { status = number }
      if let isReady = value.bool { status = isReady ? 200 : 503 }
      return SavedResponse(
        service: service, request: request, status: status, body: [], source: path)
    }
    // A body that was saved as text.
    if let text = body.string { body = JSONValue(text.utf8) ?? .null }
    guard body.isArray || !body.members.isEmpty else { return nil }
    return SavedResponse(
      service: service, request: request, status: status, body: body.bytes, source: path)
  }
}
