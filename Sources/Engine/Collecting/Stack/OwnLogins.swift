package import Docker
import Findings
import Platform
import Synchronization
package import Weaviate

/// The logins of `--exec` that a server has refused, kept in the state folder.
///
/// A server logs such a refusal like that of any client. The record keeps the login from being tried
/// again during the container's run, and its line from being taken for a symptom. Requests to Weaviate
/// that were refused or hung up on are kept in the same way.
package struct OwnLogins: Sendable {
  private struct Entry: Codable {
    /// The start of the container's run; nil for a request, which keeps no login from being tried.
    var run: Timestamp?
    var login: RefusedLogin
  }

  private let folder: String?

  private static let maxEntries = 256
  private static let maxContainers = 256
  private static let replacement = "(a login of logtriage --exec, left out)"
  private static let requestReplacement = "(a request of logtriage, left out)"
  /// Clusters are asked side by side.
  private static let writing = Mutex(())

  package init(_ environment: [String: String]) {
    folder = StateFolder.path(environment).map { $0 + "/logins" }
  }

  /// The logins at all containers, for logs that come without their container's id.
  package var all: [RefusedLogin] {
    let names = folder.flatMap { try? FileSystem.names(in: $0, limit: Self.maxContainers) } ?? []
    return names.filter { $0.hasSuffix(".json") }.flatMap { name in
      entries(of: String(name.dropLast(".json".count))).map(\.login)
    }
  }

  func wasRefused(by container: ContainerInspection) -> Bool {
    entries(of: container.id).contains { $0.run == container.state.started }
  }

  func record(_ login: RefusedLogin, by container: ContainerInspection) {
    add(Entry(run: container.state.started, login: login), to: container.id)
  }

  /// A transport that records the errors which it causes; `containers` has their ids by base URL.
  package func noting(_ transport: any NodeTransport, containers: [String: String] = [:])
    -> any NodeTransport
  {
    ErrorNotingTransport(transport) { url, words in
      let second = UInt32(clamping: Timestamp.systemTime.nanoseconds / 1_000_000_000)
      let id: String = containers.first { url.hasPrefix($0.key + "/") }?.value ?? "requests"
      add(Entry(login: RefusedLogin(second: second, message: words)), to: id)
    }
  }

  private func add(_ entry: Entry, to id: String) {
    Self.writing.withLock { _ in
      let all: [Entry] = entries(of: id) + [entry]
      try? file(of: id)?.write(json: Array(all.suffix(Self.maxEntries)))
    }
  }

  /// A container's stamped log with a remark in the place of each refusal; nil if it has none.
  ///
  /// One line goes for each login, with its details, so a client's like refusal still counts.
  func removed(from log: [UInt8], of id: String) -> [UInt8]? {
    var logins: [Entry] = entries(of: id)
    var replacement: String = Self.replacement
    guard !logins.isEmpty else { return nil }
    var lines = log.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
    var (isInRefusal, isChanged) = (false, false)
    for (index, line) in lines.enumerated() where isInRefusal || !logins.isEmpty {
      let stamp = line.prefix(40).prefix { $0 != UInt8(ascii: " ") }
      let message = line.dropFirst(stamp.count + 1)
      if let own = logins.firstIndex(where: { Self.isLogged($0.login, at: stamp, in: message) }) {
        replacement = logins.remove(at: own).run == nil ? Self.requestReplacement : Self.replacement
      } else if !isInRefusal || !Self.isDetail(message) {
        isInRefusal = false
        continue
      }
      lines[index] = stamp + " \(replacement)".utf8
      (isInRefusal, isChanged) = (true, true)
    }
    return isChanged ? Array(lines.joined(separator: [UInt8(ascii: "\n")])) : nil
  }

  private static func isLogged(
    _ login: RefusedLogin, at stamp: ArraySlice<UInt8>, in message: ArraySlice<UInt8>
  ) -> Bool {
    guard let time = Timestamp(rfc3339: String(decoding: stamp, as: UTF8.self)) else {
      return false
    }
    return login.isLogged(at: time) && message.contains(login.message.utf8)
  }

  private static func isDetail(_ message: ArraySlice<UInt8>) -> Bool {
    message.first == UInt8(ascii: "\t") || message.contains("DETAIL:".utf8)
  }

  private func file(of id: String) -> StateFile? {
    folder.map { StateFile("\($0)/\(SupportBundle.fileName(id)).json") }
  }

  private func entries(of id: String) -> [Entry] {
    file(of: id)?.value() ?? []
  }
}
