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
        group: WebAddress(request.url)?.authority ?? "")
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
    let trailer: ArraySlice<UInt8> = result.output.suffix(maxTrailerBytes)
    guard let start = trailer.ranges(of: marker).last?.lowerBound else {
      let failure: HTTPFailure =
        switch result.end {
        case .tooLong: .tooLong
        case .timedOut: .timedOut
        default: .notConnected(reason: "the program `curl` cannot be run")
        }
      return HTTPResponse(status: 0, failure: failure)
    }
    let fields = String(decoding: result.output[(start + marker.count)...], as: UTF8.self)
      .split(whereSeparator: \.isWhitespace)
    let seconds = fields.count > 1 ? Double(fields[1]) ?? 0 : 0
    guard result.status == 0, let status = fields.first.flatMap({ Int($0) }), status > 0 else {
      return HTTPResponse(status: 0, seconds: seconds, failure: failure(result.status))
    }
    return HTTPResponse(status: status, body: Array(result.output[..<start]), seconds: seconds)
  }

  /// What curl's exit status means (`man curl`, EXIT CODES).
  private static func failure(_ status: Int32?) -> HTTPFailure {
    switch status {
    case 1, 3: .notConnected(reason: "the address is not an HTTP URL")
    case 5, 6: .notConnected(reason: "the host name cannot be resolved")
    case 7: .notConnected(reason: "refused, or no route")
    case 18: .broken(reason: "the connection closed in the middle of the response")
    case 27: .notConnected(reason: "curl ran out of memory")
    case 28: .timedOut
    case 35: .notConnected(reason: "the TLS handshake failed")
    case 52: .broken(reason: "the connection ended without an answer")
    case 55, 56: .broken(reason: "the connection was reset")
    case 58, 60, 77: .notConnected(reason: "the server's certificate is not trusted")
    case 63: .tooLong
    case .some(let code): .broken(reason: "incomplete response (curl exit status \(code))")
    case nil: .timedOut
    }
  }
}
