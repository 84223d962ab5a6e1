/// Derives service names from container and file names.
package enum ContainerName {
  /// The service of a prefix or file name: without the number of the instance, without `-json` and
  /// `.log`, `.txt`, without rotation and compression suffixes.
  ///
  /// The host that `docker service logs` puts behind an `@` is no part of a container's name.
  /// `weaviate-node1_1` and `weaviate-node1-1` give `weaviate-node1`; `redis-json.log.2.gz` gives
  /// `redis`. A name that ends in a digit without a separator (`node1`) stays as it is. The pods
  /// of a Deployment are replicas: `shop-7d9f8b6c5-x2k4q/api` gives `api`.
  package static func service(from name: String) -> String {
    if let pod = pod(name) { return pod.container }
    var rest = name.prefix { $0 != "@" }
    let isFile = stripFileSuffixes(&rest)
    if isFile, rest.hasSuffix("-json") { rest = rest.dropLast(5) }
    if isFile, rest.hasSuffix(".previous") { rest = rest.dropLast(9) }
    let digits = rest.reversed().prefix { $0.isASCII && $0.isNumber }.count
    let stem = rest.dropLast(digits)
    if digits > 0, digits <= 3, let mark = stem.last, mark == "_" || mark == "-", stem.count > 1 {
      rest = stem.dropLast()
    }
    return rest.isEmpty ? name : String(rest)
  }

  /// The parts of `POD/CONTAINER`; nil unless Kubernetes has made up the pod's name.
  static func pod(_ name: String) -> (workload: String, container: String)? {
    guard name.utf8.contains(UInt8(ascii: "/")) else { return nil }
    let parts = name.split(separator: "/")
    guard parts.count == 2, let workload = PodName.workload(of: parts[0]) else { return nil }
    return (workload, String(parts[1]))
  }

  /// A container as compose's lines name it: `web-2` for `shop-web-2`; nil without such a number.
  package static func replica(_ container: String, of service: String) -> String? {
    let number = container.dropFirst(self.service(from: container).count)
    return number.isEmpty || container.hasSuffix(service) ? nil : service + number
  }

  /// Removes a compression suffix, a rotation number and `.log`; returns whether any was there.
  private static func stripFileSuffixes(_ name: inout Substring) -> Bool {
    let whole = name
    for suffix in Compression.suffixes where name.hasSuffix(suffix) {
      name = name.dropLast(suffix.count)
    }
    let digits = name.reversed().prefix { $0.isASCII && $0.isNumber }.count
    let stem = name.dropLast(digits)
    if digits > 0, digits <= 3, stem.last == ".", stem.count > 1, stem.dropLast().contains(".") {
      name = stem.dropLast()
    }
    for suffix in [".log", ".txt", ".out", ".err"] where name.hasSuffix(suffix) {
      name = name.dropLast(suffix.count)
      break
    }
    return name != whole
  }
}
