import ComposeFile
import StackModel

/// Settings of a service with one part changed and all else kept.
extension DeployedService {
  /// The mapping of a host port; nil where an edit by its inner port could hit another one.
  func port(published: String?) -> Port? {
    let matches = ports.filter { published == nil || $0.published == published }
    guard matches.count == 1, ports.count(where: { $0.inner == matches[0].inner }) == 1 else {
      return nil
    }
    return matches[0]
  }

  /// The image with another PostgreSQL major version; nil if the tag has no version to replace.
  ///
  /// The variant stays: Alpine and Debian sort text differently, which damages indexes, and the
  /// data may need the extensions of its image. `postgis/postgis:16-3.4` becomes
  /// `postgis/postgis:14-3.4`.
  func postgresImage(major: String) -> String? {
    guard let image = image?.prefix(while: { $0 != "@" }) else { return nil }
    let colon = image[(image.lastIndex(of: "/") ?? image.startIndex)...].firstIndex(of: ":")
    let name = image[..<(colon ?? image.endIndex)]
    var parts = image[name.endIndex...].dropFirst().split(separator: "-").map(String.init)
    if let index = parts.firstIndex(where: { $0.hasPrefix("pg") && Double($0.dropFirst(2)) != nil })
    {
      parts[index] = "pg" + major
    } else if parts.first?.first?.isNumber == true {
      parts[0] = major
    } else if name.split(separator: "/").last == "postgres" {
      parts = [major] + parts.filter { $0 != "latest" }
    } else {
      return nil
    }
    return "\(name):\(parts.joined(separator: "-"))"
  }
}

extension DeployedService.Port {
  /// The mapping with the next host port that a stack does not publish; replicas get a range.
  ///
  /// The port is fixed, since clients must know it. Without its address it would become public.
  func moved(in stack: Deployment, replicas: Int = 1) -> String? {
    guard let taken = UInt16(published).map(Int.init), (1...256).contains(replicas) else {
      return nil
    }
    let mappings = stack.services.flatMap { service in service.written?.ports ?? [] }
    guard let first = mappings.freeHostPort(after: taken, count: replicas) else { return nil }
    let host = address.map { $0.contains(":") && !$0.hasPrefix("[") ? "[\($0)]:" : "\($0):" }
    let ports = replicas == 1 ? "\(first)" : "\(first)-\(first + replicas - 1)"
    return "\(host ?? "")\(ports):\(inner)"
      + (networkProtocol == "tcp" ? "" : "/\(networkProtocol)")
  }
}
