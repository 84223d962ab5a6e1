import JSON

/// Passes requests on, and tells which of them make a server log an error that no client has caused.
package struct ErrorNotingTransport: NodeTransport {
  private let transport: any NodeTransport
  private let note: @Sendable (_ url: String, _ words: String) -> Void

  /// Fewer characters could stand in any line.
  private static let wordsLength: ClosedRange<Int> = 12...120

  /// `note` gets the address of such a request, and words of the line that the server writes.
  package init(
    _ transport: any NodeTransport,
    note: @escaping @Sendable (_ url: String, _ words: String) -> Void
  ) {
    self.transport = transport
    self.note = note
  }

  package func send(_ requests: [HTTPRequest]) -> [HTTPResponse] {
    let responses: [HTTPResponse] = transport.send(requests)
    for (request, response) in zip(requests, responses) {
      if let words = Self.loggedWords(request, response) { note(request.url, words) }
    }
    return responses
  }

  private static func loggedWords(_ request: HTTPRequest, _ response: HTTPResponse) -> String? {
    if response.failure == .timedOut {
      return request.url.contains("/.well-known/") ? nil : "context canceled"
    }
    guard request.isOfDataTest, request.method == .post,
      let message = JSONValue(response.body)?["errors"]?.elements.first?["message"]?.string
    else { return nil }
    // A log in JSON has these characters escaped.
    let words = message.prefix(wordsLength.upperBound).prefix { !"\"\\<>&\n".contains($0) }
    return wordsLength.contains(words.count) ? String(words) : nil
  }
}
