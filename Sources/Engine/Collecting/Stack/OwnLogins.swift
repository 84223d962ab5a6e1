package import Docker
import Findings
import Platform

/// The logins of `--exec` that a server has refused, kept in the state folder.
///
/// A server logs such a refusal like that of any client. The record keeps the login from being tried
/// again during the container's run, and its line from being taken for a symptom.
package struct OwnLogins: Sendable {
  private struct Entry: Codable {
    /// The start of the container's run.
    var run: Timestamp?
    var login: RefusedLogin
  }

  private let folder: String?

  private static let maxEntries = 32
  private static let maxContainers = 256
  private static let replacement = "(a login of logtriage --exec, left out)"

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
    let all = entries(of: container.id) + [Entry(run: container.state.started, login: login)]
    try? file(of: container.id)?.write(json: Array(all.suffix(Self.maxEntries)))
  }

  /// A container's stamped log with a remark in the place of each refusal; nil if it has none.
  ///
  /// One line goes for each login, with its details, so a client's like refusal still counts.
  func removed(from log: [UInt8], of id: String) -> [UInt8]? {
    var logins = entries(of: id).map(\.login)
    guard !logins.isEmpty else { return nil }
    var lines = log.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
    var (isInRefusal, isChanged) = (false, false)
    for (index, line) in lines.enumerated() where isInRefusal || !logins.isEmpty {
      let stamp = line.prefix(40).prefix { $0 != UInt8(ascii: " ") }
      let message = line.dropFirst(stamp.count + 1)
      if let own = logins.firstIndex(where: { Self.isLogged($0, at: stamp, in: message) }) {
        logins.remove(at: own)
      } else if !isInRefusal || !Self.isDetail(message) {
        isInRefusal = false
        continue
      }
      lines[index] = stamp + " \(Self.replacement)".utf8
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
