import CLibrary

/// A TCP connection that never blocks and never raises SIGPIPE.
package struct Socket {
  /// For reading and for waiting; it becomes writable once connecting has ended.
  package let descriptor: FileDescriptor

  #if canImport(Darwin)
  static let streamType = SOCK_STREAM
  #else
  static let streamType = Int32(SOCK_STREAM.rawValue)
  #endif

  /// Begins to connect.
  package init(connectingTo address: SocketAddress) throws(SystemError) {
    let descriptor = try FileDescriptor { socket(address.family, Self.streamType, 0) }
    descriptor.makeNonBlocking()
    let code = address.bytes.withUnsafeBytes { bytes in
      let start = bytes.baseAddress?.assumingMemoryBound(to: sockaddr.self)
      return connect(descriptor.number, start, socklen_t(bytes.count)) == 0 ? 0 : errno
    }
    guard [0, EINPROGRESS, EINTR].contains(code) else { throw SystemError(code: code) }
    self.descriptor = descriptor
  }

  /// Whether connecting has failed; check once, when the descriptor is writable.
  package var hasFailed: Bool {
    var code: Int32 = 0
    var size = socklen_t(MemoryLayout<Int32>.size)
    return getsockopt(descriptor.number, SOL_SOCKET, SO_ERROR, &code, &size) != 0 || code != 0
  }

  /// Sends as much as the socket takes, and returns the count.
  package func write(_ bytes: ArraySlice<UInt8>) throws(SystemError) -> Int {
    try nonBlockingCall {
      bytes.withUnsafeBytes {
        send(descriptor.number, $0.baseAddress, $0.count, Int32(MSG_NOSIGNAL))
      }
    } ?? 0
  }
}
