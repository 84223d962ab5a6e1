/// The containers of one source, found by the bytes of their name.
final class ContainerDirectory {
  /// The maximum of container names; more than any real stack has.
  ///
  /// Further ones share the unnamed container. What is kept of each on the way to a report is some
  /// 20 KiB.
  private static let limit = 2048

  /// Lines of a source that names no container belong to this one.
  let main: ContainerLines
  /// Lines between the prefixed ones of compose, which are compose's own.
  let unnamed = ContainerLines(name: nil)
  private var named: [ContainerLines] = []
  private var byName: [[UInt8]: ContainerLines] = [:]
  private var last: ContainerLines?

  init(defaultName: String?) {
    main = ContainerLines(name: defaultName)
  }

  /// All of them in the order of their appearance.
  var all: [ContainerLines] { [main, unnamed] + named }

  func container(named name: ByteText) -> ContainerLines {
    if let last, isSame(last, name) { return last }
    let key = name.withBytes { Array($0) }
    if let known = byName[key] {
      last = known
      return known
    }
    guard named.count < Self.limit else { return unnamed }
    let added = ContainerLines(name: name.string)
    named.append(added)
    byName[key] = added
    last = added
    return added
  }

  private func isSame(_ container: ContainerLines, _ name: ByteText) -> Bool {
    container.nameBytes.withUnsafeBytes { ByteText($0).equals(name) }
  }
}
