import Basics
package import Intake
import Redaction

extension SupportBundle {
  /// The evidence with its secrets and its folder.
  package var original: CollectedStack {
    var stack = CollectedStack(
      name: "the stack", members: unredacted, problems: problems)
    stack.project = sourceFolder
    return stack
  }

  /// The names of the members that could be read before redaction, and that a saved bundle lacks or has damaged.
  package func damagedMembers(in saved: EvidenceIntake) -> [String] {
    members.compactMap { member in
      let before = unredacted.first { other in other.name == member.name }
      guard before?.canBeRead == true else { return nil }
      var after = member
      if Member.ownDocuments.keys.contains(member.name) {
        // A mounted folder may have a file of the same name.
        let file = saved.files.filter { file in file.path.lastPathPart == member.name }
          .min { one, other in one.path.count < other.path.count }
        after.bytes = (try? file?.contents(limit: member.bytes.count + 1).bytes) ?? []
      }
      return after.canBeRead ? nil : member.name
    }
  }
}

extension SupportBundle.Member {
  /// The documents that logtriage writes itself, each with the test of its reader.
  fileprivate static let ownDocuments: [String: @Sendable ([UInt8]) -> Bool] = [
    StackHistory.name: { bytes in StackHistory(json: bytes) != nil },
    Workspace.name: { bytes in Workspace(json: bytes) != nil },
    ChecksFile.name: { bytes in (try? ChecksFile(json: bytes)) != nil },
  ]

  /// Whether it is one of those documents and whole, or else has a known syntax.
  var canBeRead: Bool {
    Self.ownDocuments[name]?(bytes) ?? (!isSecret && FileSyntax(file: name, bytes) != nil)
  }
}

extension Redactor {
  /// Returns the members of a bundle without their secrets.
  mutating func redact(members: [SupportBundle.Member]) -> [SupportBundle.Member] {
    // Settings first: they name the passwords that logs print unlabelled.
    for member in members where !member.name.hasPrefix("logs/") {
      learn(file: member.name, member.bytes, isSecret: member.isSecret)
    }
    // One service may label a password that another one only repeats.
    let logs = members.indices.filter { index in members[index].name.hasPrefix("logs/") }
    let scans = learn(logs: logs.map { index in Self.withoutSettingDigests(members[index].bytes) })
    let scanned = Dictionary(uniqueKeysWithValues: zip(logs, scans))
    return members.enumerated().map { index, member in
      var member = member
      if member.isSecret {
        member.bytes = Array(hide(lines: String(decoding: member.bytes, as: UTF8.self)).utf8)
      } else if let pieces = scanned[index], FileSyntax(file: member.name, member.bytes) == nil {
        member.bytes = redact(log: pieces)
      } else {
        member.bytes = redact(file: member.name, Self.withoutSettingDigests(member.bytes))
      }
      member.problem = member.problem.map { redact($0) }
      return member
    }
  }

  /// Removes compose's digest of a service's settings: beside all the other settings, it would let a
  /// reader test guesses of a password.
  private static func withoutSettingDigests(_ bytes: [UInt8]) -> [UInt8] {
    let label: StaticString = ".config-hash"
    let starts = bytes.indices.filter { bytes[$0] == UInt8(ascii: ".") && bytes.has(label, at: $0) }
    return bytes.replacing(
      ranges: starts.compactMap { index in
        let start = bytes.run(from: index + label.utf8CodeUnitCount, limit: 8) {
          !$0.isAlphanumeric
        }
        let digest = start..<bytes.run(from: start, while: \.isHexDigit)
        return digest.count == 64 ? (digest, "hidden") : nil
      })
  }
}
