import Basics

/// Finds the services that a setting or a log line names.
extension ServiceDirectory {
  /// The services used as a host in a text: `db:5432`, `http://api/`, `user@db`.
  ///
  /// - Parameters:
  ///   - text: A message, or the value of a setting.
  ///   - acceptsBareNames: Whether a name counts wherever it stands. That is right for a message
  ///     about a connection, and wrong for most others: services are called `api` and `worker`.
  /// - Returns: The services, sorted.
  package func services(in text: String, acceptsBareNames: Bool) -> [String] {
    let bytes = Array(text.utf8.prefix(Self.maxBytes))
    var found: Set<String> = []
    for word in bytes.split(whereSeparator: { !$0.isAlphanumeric(or: "._-") }) {
      let name = String(decoding: word.last == 0x2E ? word.dropLast() : word, as: UTF8.self)
      guard let service = services[name.lowercased()] else { continue }
      let (before, after) = (bytes[..<word.startIndex].suffix(2), bytes[word.endIndex...].prefix(2))
      let hasPort =
        after.count == 2 && after.first == 0x3A && (0x30...0x39).contains(after.last ?? 0)
      let isHost = hasPort || before.elementsEqual("//".utf8) || before.last == UInt8(ascii: "@")
      // nginx appends fields such as `, client: 10.0.0.1`.
      if before.elementsEqual(", ".utf8), after.elementsEqual(": ".utf8) { continue }
      // The address in a server's line is that of its client.
      let isAddress = name.allSatisfy { $0.isNumber || $0 == "." }
      if isAddress ? acceptsBareNames && isHost : acceptsBareNames || isHost {
        found.insert(service)
      }
    }
    return found.sorted()
  }

  /// The service whose IP address a server's line gives without a port: `'shop'@'172.18.0.2'`.
  package func client(in text: String) -> String? {
    let words = text.prefix(Self.maxBytes).split { character in
      !character.isNumber && character != "." && character != ":"
    }
    let addresses = words.filter { word in word.contains(".") && !word.contains(":") }
    return addresses.compactMap { address in services[String(address)] }.first
  }

  /// The services that a variable names: as a host, or as its whole value if it is called like an
  /// address.
  ///
  /// `DB_HOST=db` names a service, and `POSTGRES_USER=app` does not.
  func services(inVariable name: String, value: String) -> [String] {
    let words = name.uppercased().split(separator: "_")
    let isAddress = words.contains { word in Self.addressWords.contains(where: word.hasSuffix) }
    return services(in: value, acceptsBareNames: isAddress && !value.contains(":"))
  }

  private static let addressWords = [
    "HOST", "HOSTS", "SERVER", "SERVERS", "ADDR", "ADDRESS", "BROKER", "ENDPOINT", "UPSTREAM",
  ]
  private static let maxBytes = 4096
}
