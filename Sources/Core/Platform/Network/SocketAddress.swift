import CLibrary

/// An IP address with a TCP port.
package struct SocketAddress: Sendable {
  /// A host name or IP address, with a port.
  package struct Name: Hashable, Sendable {
    let host: String
    let port: UInt16

    package init(host: String, port: UInt16) { (self.host, self.port) = (host, port) }
  }

  let family: Int32
  /// A `sockaddr` of the family.
  let bytes: [UInt8]

  /// Resolves names side by side; one that is unknown or takes too long has no addresses.
  ///
  /// `getaddrinfo` cannot be interrupted, so each name gets a thread, which a timeout leaves behind.
  package static func resolve(_ names: Set<Name>, timeout: Double) -> [Name: [SocketAddress]] {
    let numeric = Dictionary(uniqueKeysWithValues: names.map { ($0, lookUp($0, AI_NUMERICHOST)) })
    let others = numeric.filter(\.value.isEmpty).map(\.key)
    let found = Threads.map(others, threads: others.count, timeout: timeout) { name in
      (name, lookUp(name, 0))
    }
    return numeric.merging(found) { $1 }
  }

  private static func lookUp(_ name: Name, _ flags: Int32) -> [SocketAddress] {
    var hints = addrinfo()
    hints.ai_socktype = Socket.streamType
    hints.ai_flags = AI_NUMERICSERV | flags
    var list: UnsafeMutablePointer<addrinfo>?
    guard getaddrinfo(name.host, String(name.port), &hints, &list) == 0 else { return [] }
    defer { freeaddrinfo(list) }
    var addresses: [SocketAddress] = []
    var next = list
    while let entry = next?.pointee, addresses.count < 8 {
      if let address = entry.ai_addr {
        let bytes = UnsafeRawBufferPointer(start: address, count: Int(entry.ai_addrlen))
        addresses.append(SocketAddress(family: entry.ai_family, bytes: Array(bytes)))
      }
      next = entry.ai_next
    }
    return addresses
  }
}
