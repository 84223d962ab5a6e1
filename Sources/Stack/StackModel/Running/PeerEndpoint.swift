import Basics
import Redaction

/// A host and port as programs write them: `api:5000`, `http://172.18.0.2:5000/x`, `[::]:80`.
struct PeerEndpoint: Hashable {
  /// A name or address in lower case, without brackets; empty for a bare port.
  var host: String
  var port: Int?
}

extension PeerEndpoint {
  init?(_ text: String) {
    var rest = Substring(text.trimmingBlanks.lowercased())
    let schemes = ["http://", "https://", "tcp://", "amqp://", "redis://", "unix:", "fcgi://"]
    for scheme in schemes where rest.hasPrefix(scheme) {
      guard scheme != "unix:" else { return nil }
      rest = rest.dropFirst(scheme.count)
    }
    rest = rest.prefix { !"/?,\"'".contains($0) }
    if let at = rest.lastIndex(of: "@") { rest = rest[rest.index(after: at)...] }
    guard !rest.isEmpty else { return nil }
    if rest.first == "[", let close = rest.firstIndex(of: "]") {
      host = String(rest[rest.index(after: rest.startIndex)..<close])
      let tail = rest[rest.index(after: close)...]
      port = tail.first == ":" ? Int(tail.dropFirst()) : nil
    } else if let colon = rest.lastIndex(of: ":"),
      let number = Int(rest[rest.index(after: colon)...])
    {
      host = String(rest[..<colon])
      port = number
    } else if let number = Int(rest) {
      host = ""
      port = number
    } else if let separator = rest.firstRange(of: " port "),
      let number = Int(rest[separator.upperBound...])
    {
      // `127.0.0.1 port 8000`, as Python's http.server logs it.
      host = String(rest[..<separator.lowerBound])
      port = number
    } else {
      host = String(rest)
      port = nil
    }
  }

  /// Whether the host is the client's own container.
  var isLoopback: Bool {
    host == "localhost" || host == "::1" || host.hasPrefix("127.") && isNumeric
  }

  /// Whether the host is an address and no name.
  var isAddress: Bool { host.contains(":") || isNumeric || Placeholder.isAddress(host) }

  private var isNumeric: Bool { !host.isEmpty && host.allSatisfy("0123456789.".contains) }

  /// Whether a listener on it is reached on every address of its container.
  var isAnyAddress: Bool { ["", "0.0.0.0", "::", "*"].contains(host) }
}
