import Platform

/// Sends requests concurrently with `curl`, one child process for each.
///
/// A request goes through standard input, so that no key is in the process list. The user's
/// `.curlrc`, proxies and redirects are disabled.
struct CurlTransport: NodeTransport {
  /// A PEM file with the authorities to trust instead of the system's.
  private let authorityFile: String?
  private let environment: [String: String]

  /// Only the variables of `environment` that curl needs are passed on.
  init(environment: [String: String], authorityFile: String? = nil) {
    self.environment = environment.filter {
      ["PATH", "SSL_CERT_FILE", "SSL_CERT_DIR"].contains($0.key)
    }
    self.authorityFile = authorityFile
  }

  func send(_ requests: [HTTPRequest]) -> [HTTPResponse] {
    let jobs = requests.map { request in
      ProcessBatch.Job(
        ["curl", "-q", "--config", "-"], input: .bytes(Array(configuration(request).utf8)),
        attachment: Self.isLong(request.body) ? request.body.map { Array($0.utf8) } : nil,
        timeout: request.timeout + 2,
        maxOutputBytes: request.maxResponseBytes + Self.maxTrailerBytes,
        group: String(request.host))
    }
    return ProcessBatch(environment: environment).run(jobs).map(Self.response)
  }

  // MARK: The request

  /// Whether a body is too long for the configuration; curl 7.88 reads no line above 100 KB.
  private static func isLong(_ body: String?) -> Bool { (body?.utf8.count ?? 0) > 40_000 }

  /// Bytes that curl may write behind the response.
  private static let maxTrailerBytes = 256
  private static let marker = "\n\u{1}logtriage "

  private func configuration(_ request: HTTPRequest) -> String {
    var lines = [
      "silent", "globoff", "path-as-is", "http1.1", "proto = \"=http,https\"", "noproxy = \"*\"",
      "connect-timeout = \(min(4, request.timeout))", "max-time = \(request.timeout)",
      "max-filesize = \(request.maxResponseBytes)", "output = \"-\"",
      "write-out = \"\\n\u{1}logtriage %{http_code} %{time_total}\\n\"",
      "request = \"\(request.method.rawValue)\"", "url = \(Self.quoted(request.url))",
      "header = \"Accept: application/json\"", "header = \"Expect:\"",
    ]
    if let authorityFile { lines.append("cacert = \(Self.quoted(authorityFile))") }
    let authorization = request.bearer.map { ["Authorization: Bearer \($0)"] } ?? []
    for header in authorization + request.headers {
      // A line break inside would start a header of its own.
      lines.append("header = \(Self.quoted(header.filter { !$0.isNewline }))")
    }
    if let body = request.body {
      lines.append("header = \"Content-Type: application/json\"")
      lines.append(
        Self.isLong(body) ? "data-binary = \"@/dev/fd/3\"" : "data-raw = \(Self.quoted(body))")
    }
    return lines.joined(separator: "\n") + "\n"
  }

  /// A value of curl's configuration in quotes; what could end it or the line is escaped.
  private static func quoted(_ text: String) -> String {
    var result = "\""
    for scalar in text.unicodeScalars {
      switch scalar {
      case "\\", "\"": result += "\\\(scalar)"
      case "\n": result += "\\n"
      case "\r": result += "\\r"
      case "\t": result += "\\t"
      case "\0": break
      default: result.unicodeScalars.append(scalar)
      }
    }
    return result + "\""
  }

  // MARK: The response

  private static func response(_ result: ProcessBatch.Result) -> HTTPResponse {
    let marker = Array(marker.utf8)
    guard let start = lastIndex(of: marker, in: result.output) else {
      let reason =
        switch result.end {
        case .tooLong: "the answer is too long"
        case .timedOut: "no answer in time"
        default: "no connection: the program `curl` cannot be run"
        }
      return HTTPResponse(status: 0, problem: reason)
    }
    let fields = String(decoding: result.output[(start + marker.count)...], as: UTF8.self)
      .split(whereSeparator: \.isWhitespace)
    let seconds = fields.count > 1 ? Double(fields[1]) ?? 0 : 0
    guard result.status == 0, let status = fields.first.flatMap({ Int($0) }), status > 0 else {
      return HTTPResponse(status: 0, seconds: seconds, problem: problem(result.status))
    }
    return HTTPResponse(status: status, body: Array(result.output[..<start]), seconds: seconds)
  }

  private static func lastIndex(of marker: [UInt8], in bytes: [UInt8]) -> Int? {
    guard bytes.count >= marker.count else { return nil }
    // The trailer is short, so the search ends soon where there is one.
    for start in stride(from: bytes.count - marker.count, through: 0, by: -1)
    where bytes[start] == marker[0] && bytes[start..<start + marker.count].elementsEqual(marker) {
      return start
    }
    return nil
  }

  /// What curl's exit status means (`man curl`, EXIT CODES).
  private static func problem(_ status: Int32?) -> String {
    switch status {
    case 1, 3: "no connection: the address is no HTTP address"
    case 5, 6: "no connection: the host name cannot be resolved"
    case 7: "no connection: refused, or no route"
    case 18: "half an answer: the connection ended within it"
    case 27: "no connection: curl has not enough memory"
    case 28: "no answer in time"
    case 35: "no connection: the TLS handshake failed"
    case 52: "the connection ended without an answer"
    case 55, 56: "the connection was reset"
    case 58, 60, 77: "no connection: the server's certificate is not trusted"
    case 63: "the answer is too long"
    case .some(let code): "no whole answer (curl exit status \(code))"
    case nil: "no answer in time"
    }
  }
}
