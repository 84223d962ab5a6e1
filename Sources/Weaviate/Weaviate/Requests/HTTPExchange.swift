import Essentials
import Platform

/// One request and its response, over one non-blocking socket.
struct HTTPExchange {
  private enum Phase {
    case idle, connecting, sending, reading
  }

  let host: String
  private(set) var socket: Socket?
  /// When the current phase times out.
  private(set) var deadline = ContinuousClock.now
  /// The result; nil while the exchange runs.
  private(set) var response: HTTPResponse?

  private let timeout: Double
  private var addresses: ArraySlice<SocketAddress>
  private var output: ArraySlice<UInt8>
  private var reader: HTTPResponseReader
  private var phase = Phase.idle
  private var started = ContinuousClock.now
  /// Why the connections that were tried so far failed.
  private var failure: HTTPFailure

  /// The timeout for connecting, in seconds.
  private static let connectTimeout = 4.0

  init(_ request: HTTPRequest, to address: WebAddress, at addresses: [SocketAddress]) {
    host = address.authority
    failure = .notConnected(reason: "refused, or no route", address: address.authority)
    timeout = request.timeout
    self.addresses = addresses[...]
    output = Self.bytes(of: request, to: address)[...]
    reader = HTTPResponseReader(maxBodyBytes: request.maxResponseBytes)
  }

  /// Serializes a request; control characters in headers are dropped, to prevent header injection.
  static func bytes(of request: HTTPRequest, to address: WebAddress) -> [UInt8] {
    var lines = [
      "\(request.method.rawValue) \(address.target) HTTP/1.1", "Host: \(address.authority)",
      "User-Agent: logtriage", "Accept: application/json", "Accept-Encoding: identity",
      "Connection: close",
    ]
    if let bearer = request.bearer { lines.append("Authorization: Bearer \(bearer)") }
    if let credentials = request.basicCredentials {
      lines.append("Authorization: Basic \(Data(credentials.utf8).base64EncodedString())")
    }
    lines += request.headers
    let body = request.body.map { Array($0.utf8) }
    if let body {
      lines.append("Content-Type: application/json")
      lines.append("Content-Length: \(body.count)")
    }
    let head = lines.map { line in
      String(String.UnicodeScalarView(line.unicodeScalars.filter { $0.value >= 0x20 })) + "\r\n"
    }
    return Array((head.joined() + "\r\n").utf8) + (body ?? [])
  }

  var isReading: Bool { phase == .reading }

  /// Begins with the first address.
  mutating func start() {
    started = .now
    connectNext()
  }

  /// Continues as far as the socket allows, or fails after the deadline.
  mutating func advance(isReady: Bool) {
    if isReady {
      switch phase {
      case .idle: break
      case .connecting: finishConnecting()
      case .sending: send()
      case .reading: receive()
      }
    }
    guard response == nil, ContinuousClock.now >= deadline else { return }
    if phase == .connecting, !addresses.isEmpty {
      failure = .timedOut
      connectNext()
    } else {
      fail(phase == .connecting ? .notConnected(reason: "no answer in time") : .timedOut)
    }
  }

  // MARK: Steps

  private mutating func connectNext() {
    socket = nil
    guard let address = addresses.popFirst() else { return fail(failure) }
    let limit = min(timeout, Self.connectTimeout)
    deadline = min(.now + .seconds(limit), started + .seconds(timeout))
    phase = .connecting
    socket = try? Socket(connectingTo: address)
    if socket == nil { connectNext() }
  }

  private mutating func finishConnecting() {
    guard socket?.hasFailed == false else { return connectNext() }
    phase = .sending
    deadline = started + .seconds(timeout)
    addresses = []
    send()
  }

  private mutating func send() {
    // After an error it reads: the server may have responded and closed before it read everything.
    while !output.isEmpty, let count = try? socket?.write(output) {
      guard count > 0 else { return }
      output = output.dropFirst(count)
    }
    phase = .reading
    receive()
  }

  private mutating func receive() {
    let chunk = UnsafeMutableRawBufferPointer.allocate(byteCount: 1 << 16, alignment: 16)
    defer { chunk.deallocate() }
    // A fast sender must not keep the others waiting: the rest is read after the next poll.
    for _ in 0..<16 where response == nil {
      let count: Int?
      do {
        count = try socket?.descriptor.readAvailable(into: chunk)
      } catch {
        return fail(.broken(reason: "the connection was reset"))
      }
      guard let count else { return }
      let progress = count == 0 ? reader.end() : reader.append(chunk[..<count])
      switch progress {
      case .incomplete: break
      case .complete:
        response = HTTPResponse(status: reader.status, body: reader.body, seconds: seconds)
      case .failed(let reason): fail(reason)
      }
    }
  }

  private var seconds: Double { (ContinuousClock.now - started) / .seconds(1) }

  private mutating func fail(_ reason: HTTPFailure) {
    response = HTTPResponse(status: 0, seconds: seconds, failure: reason)
  }
}
