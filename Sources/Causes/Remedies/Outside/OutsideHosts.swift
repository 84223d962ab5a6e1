import Basics

/// The hosts in URLs that are neither a service nor this machine.
package enum OutsideHosts {
  package static func all(in text: String) -> Set<String> {
    let hosts = text.split(separator: "://").dropFirst().map { rest in
      let authority = rest.prefix { character in !character.isWhitespace && character != "/" }
      let address = authority.split(separator: "@").last ?? ""
      return String(address.prefix { character in character.isAlphanumeric(or: ".-_") })
    }
    return Set(hosts.filter { host in host.contains(".") }).subtracting(["127.0.0.1", "0.0.0.0"])
  }
}
