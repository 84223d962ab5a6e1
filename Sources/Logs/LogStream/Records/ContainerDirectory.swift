/// The containers of one source, found by the bytes of their name.
final class ContainerDirectory {
  /// The maximum number of container names; further ones share the unnamed container.
  ///
  /// Each container costs about 20 KiB until the report is written.
  private static let limit = 2048

  /// The container of a source whose lines name none.
  let main: ContainerLines
  /// The container for compose's own lines between the prefixed ones.
  let unnamed = ContainerLines(name: nil)
  private var named: [ContainerLines] = []
  private var byName: [[UInt8]: ContainerLines] = [:]
  /// The first workload that has a container of each name.
  private var workloads: [String: String] = [:]
  private var last: ContainerLines?

  init(defaultName: String?) {
    main = ContainerLines(name: defaultName)
  }

  /// All containers, in order of appearance.
  var all: [ContainerLines] { [main, unnamed] + named }

  func container(named name: ByteText) -> ContainerLines {
    if let last, isSame(last, name) { return last }
    let key = name.withBytes { Array($0) }
    if let known = byName[key] {
      last = known
      return known
    }
    guard named.count < Self.limit else { return unnamed }
    let added = ContainerLines(name: distinct(name.string))
    named.append(added)
    byName[key] = added
    last = added
    return added
  }

  /// Containers of the same name in different workloads are no replicas: `app` and `mail.app`.
  private func distinct(_ name: String) -> String {
    guard let (workload, container) = ContainerName.pod(name) else { return name }
    let first = workloads[container] ?? workload
    workloads[container] = first
    return first == workload ? name : "\(name.dropLast(container.count))\(workload).\(container)"
  }

  /// The container of a line without a prefix between prefixed ones.
  ///
  /// A carriage return in a shell's error makes a terminal write `: not found` over the prefix.
  func owner(ofBare line: ByteText) -> ContainerLines {
    line.hasPrefix(": ") ? last ?? unnamed : unnamed
  }

  private func isSame(_ container: ContainerLines, _ name: ByteText) -> Bool {
    container.nameBytes.withUnsafeBytes { ByteText($0).equals(name) }
  }
}
