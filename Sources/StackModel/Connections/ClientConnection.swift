package import ComposeFile
package import Findings

/// A connection that a service's environment or mounted proxy file configures.
package struct ClientConnection {
  /// The setting that a part of the address was read from.
  package struct Part {
    /// The environment variable; empty for a setting in a file.
    package var variable: String
    package var text: String
    package var evidence: Evidence
    /// Whether interpolation left it empty because a variable is not set.
    package var isUnset = false
  }

  package let client: ComposeService
  package var endpoint: Endpoint
  /// What names the host: a URL, a host, or `host:port`.
  package var host: Part
  package var port: Part?
  package var user: Part?
  package var password: Part?
  package var database: Part?
  /// The product that the scheme or the variable names imply.
  package var product: Product?
}

extension ClientConnection {
  /// The change that points the client to another host or port; empty for settings in files.
  package func change(host: String? = nil, port: Int? = nil) -> [SettingChange] {
    guard !self.host.variable.isEmpty else { return [] }
    if let port, host == nil, let part = self.port, part.variable != self.host.variable {
      return [.environment(client.name, part.variable, "\(port)")]
    }
    let old = endpoint.port.map { "\(endpoint.host):\($0)" } ?? endpoint.host
    let wantedPort = port ?? endpoint.port
    let isPortInText = endpoint.port != nil && self.port?.variable == self.host.variable
    let new =
      (host ?? endpoint.host) + (isPortInText ? wantedPort.map { ":\($0)" } ?? "" : "")
    guard let text = self.host.text.replacingHost(isPortInText ? old : endpoint.host, with: new)
    else { return [] }
    return [.environment(client.name, self.host.variable, text)]
  }
}

extension String {
  /// The address with its host replaced; nil unless the host is at the start or follows the
  /// credentials, the scheme or `host=`.
  fileprivate func replacingHost(_ old: String, with new: String) -> String? {
    let scheme = firstRange(of: "://")?.upperBound
    let authority = self[(scheme ?? startIndex)...].prefix { !"/?#".contains($0) || scheme == nil }
    let starts = [
      firstRange(of: "@tcp(")?.upperBound, firstRange(of: "host=")?.upperBound,
      authority.lastIndex(of: "@").map { index(after: $0) }, scheme, startIndex,
    ]
    for start in starts.compactMap({ $0 }) where self[start...].hasPrefix(old) {
      let end = index(start, offsetBy: old.count)
      let next = end < endIndex ? self[end] : "/"
      guard !next.isLetter, !next.isNumber, !"-_.".contains(next) else { continue }
      return self[..<start] + new + self[end...]
    }
    return nil
  }
}
