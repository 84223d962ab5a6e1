/// The ids that decide what a process may read and write, as its container sees them.
package struct ProcessUser: Codable, Hashable, Sendable {
  package var uid: UInt32
  var gid: UInt32
  /// All its groups, including `gid`.
  package var groups: [UInt32]

  package init(uid: UInt32, gid: UInt32, otherGroups: [UInt32] = []) {
    self.uid = uid
    self.gid = gid
    groups = Set(otherGroups.prefix(64) + [gid]).sorted()
  }

  /// Reads the effective ids from `/proc/PID/status`.
  package init?(procStatus text: String) {
    let lines = text.split(separator: "\n")
    func numbers(_ name: String) -> [UInt32] {
      let line = lines.first { $0.hasPrefix(name) } ?? ""
      return line.split(whereSeparator: \.isWhitespace).compactMap { UInt32($0) }
    }
    guard let uid = numbers("Uid:").dropFirst().first, let gid = numbers("Gid:").dropFirst().first
    else { return nil }
    self.init(uid: uid, gid: gid, otherGroups: numbers("Groups:"))
  }

  /// Resolves a container's `user` setting (`app`, `1000`, `app:staff`) as the engine does.
  ///
  /// - Parameters:
  ///   - setting: `USER` or `USER:GROUP`, each a name or an id.
  ///   - passwd: The container's `/etc/passwd`.
  ///   - group: The container's `/etc/group`.
  package init?(setting: String, passwd: String, group: String) {
    let parts = setting.split(separator: ":")
    guard let name = parts.first else { return nil }
    let account = Self.rows(passwd).first { $0[0] == name || $0[2] == name }
    guard let uid = UInt32(name) ?? account.flatMap({ UInt32($0[2]) }) else { return nil }
    let groups = Self.rows(group)
    if let wanted = parts.dropFirst().first {
      guard
        let gid = UInt32(wanted)
          ?? groups.first(where: { $0[0] == wanted }).flatMap({ UInt32($0[2]) })
      else { return nil }
      self.init(uid: uid, gid: gid)
      return
    }
    let memberships = groups.filter { $0[3].split(separator: ",").contains { $0 == account?[0] } }
    self.init(
      uid: uid, gid: account.flatMap { UInt32($0[3]) } ?? 0,
      otherGroups: memberships.compactMap { UInt32($0[2]) })
  }

  /// `uid:gid`, as chown takes it.
  package var text: String { "\(uid):\(gid)" }

  private static func rows(_ text: String) -> [[Substring]] {
    text.split(separator: "\n").map { $0.split(separator: ":", omittingEmptySubsequences: false) }
      .filter { $0.count >= 4 }
  }
}
